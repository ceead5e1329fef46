import Checkers
import KeyValue
import LabSuite
import Testing
import Vocabulary

/// Tests of the client alone, without servers.
///
/// A *leader hint* is the server that a redirect names. In one *round*, the client tries each server at most once. The
/// rule `.routes` requires clients to find the leader in this way.
@Suite("Calls")
struct Calls {
  /// Returns a client that knows the servers S1 to S3.
  private func makeClient(_ settings: ServiceSettings = ServiceSettings()) -> Client {
    Client(of: [1, 2, 3], settings)
  }

  /// Returns the first request among the effects, and its destination.
  private func request(in effects: [ClientEffect]) -> (request: Request, server: ServerID)? {
    for case .send(let request, let server) in effects { return (request, server) }
    return nil
  }

  /// Returns the first outcome that the effects report.
  private func outcome(in effects: [ClientEffect]) -> CallOutcome? {
    for case .report(let outcome) in effects { return outcome }
    return nil
  }

  /// Returns the range of timeouts with which the effects arm the retry timer.
  private func timeout(in effects: [ClientEffect]) -> ClosedRange<Duration>? {
    for case .armRetry(let range) in effects { return range }
    return nil
  }

  /// Returns a response to the request with this number, which lists S1 to S3 as the members.
  private func response(_ number: UInt64, _ answer: Response.Answer) -> Response {
    Response(to: number, answer, members: [1, 2, 3], asOf: .zero)
  }

  private func describe(_ ranges: [ClosedRange<Duration>]) -> String {
    ranges.isEmpty ? "nothing" : ranges.map { "\($0.lowerBound) to \($0.upperBound)" }.joined(separator: ", ")
  }

  private func describe(_ outcome: CallOutcome?) -> String {
    if case .done(let result)? = outcome { return "\"done\" with the result \(result)" }
    return outcome.map { "\"\($0)\"" } ?? "nothing"
  }

  private func describe(_ request: Request?) -> String { request?.summary ?? "no request" }

  private func describe(_ attempt: (request: Request, server: ServerID)?) -> String {
    attempt.map { "\($0.request.summary) to \($0.server)" } ?? "no request"
  }

  /// Requires that `request` does not carry the command of `firstRequest` under another number or in another session.
  private func expectNoSecondExecution(of firstRequest: Request, by request: Request?) throws {
    guard let request, case .command([1], _) = request.call else { return }
    try require(
      request == firstRequest, .safety(.clientRequests),
      "Expected any retry to be \(firstRequest.summary), but the client sent the command again as \(request.summary).")
  }

  /// Requires the outcome of a command that may have been executed to be unknown. Any other outcome is a safety
  /// violation, and `check` applies if the client has reported none.
  private func expectUnknown(_ outcome: CallOutcome?, ifPending check: Check, _ explanation: String) throws {
    try require(outcome == .unknown, outcome == nil ? check : .safety(.clientRequests), explanation)
  }

  /// Like `startCall`, for a test that subtracts from the request's number. An unfinished client may leave it at zero.
  private func startCallWithPositiveNumber() throws -> (Client, Request) {
    let (client, request) = try startCall()
    try require(
      request.number > 0, .progress(.clientRequests),
      "Expected the first command to have a higher number than the session request, but it has number 0.")
    return (client, request)
  }

  /// Returns a client for which S1 has opened session 7, and the request for its first command, which it sent to S1.
  private func startCall(_ settings: ServiceSettings = ServiceSettings()) throws -> (Client, Request) {
    var client = makeClient(settings)
    guard let sessionAttempt = request(in: client.call([1])) else {
      throw Violation(
        .progress(.clientRequests), "Expected the client to send a request for its first call, but it sent none.")
    }
    try require(
      sessionAttempt.request.call == .open, .progress(.clientRequests),
      "Expected a client without a session to request one, but it sent \(sessionAttempt.request.summary).")
    if sessionAttempt.server != 1 {
      let redirect = response(sessionAttempt.request.number, .redirected(to: 1))
      _ = finishPause(after: client.receive(redirect, from: sessionAttempt.server), &client)
    }

    let effects = client.receive(response(sessionAttempt.request.number, .opened(7)), from: 1)
    let commandAttempt = request(in: finishPause(after: effects, &client))
    try require(
      commandAttempt?.request.call == .command([1], in: 7), .progress(.clientRequests),
      """
      Expected the client to send command [1] in the newly opened session 7, but it sent \
      \(describe(commandAttempt?.request)).
      """)
    guard let commandAttempt else { return (client, sessionAttempt.request) }
    try lab.conventions.require(
      commandAttempt.request.number > sessionAttempt.request.number, .convention(.clientRequests),
      """
      Expected the second request to have a higher number than the first (\(sessionAttempt.request.number)), but its \
      number is \(commandAttempt.request.number).
      """)
    checkSetup(
      commandAttempt.server == 1,
      """
      Expected the client to send its command to S1, which opened its session, but it sent \(describe(commandAttempt)).
      """)
    return (client, commandAttempt.request)
  }

  /// Returns an event's effects. If the client has armed its timer instead of sending a request, it is pausing, and
  /// the effects at the end of that pause are included.
  private func finishPause(after effects: [ClientEffect], _ client: inout Client) -> [ClientEffect] {
    let isPausing = request(in: effects) == nil && timeout(in: effects) != nil
    return isPausing ? effects + client.retryTimerFired() : effects
  }

  /// Fires the retry timer, and lets the client finish any pause before its next attempt.
  private func fireRetryTimer(_ client: inout Client) -> [ClientEffect] {
    finishPause(after: client.retryTimerFired(), &client)
  }

  /// Like `fireRetryTimer`, for a client that has attempts left.
  private func fireTimerExpectingResend(_ client: inout Client) -> [ClientEffect] {
    let effects = fireRetryTimer(&client)
    checkSetup(
      request(in: effects) != nil,
      "Expected `retryTimerFired` to resend a request that has attempts left, but the client sent nothing.")
    return effects
  }

  @Test("Every retry resends the same request", .graded("§8, thesis §6.3"))
  func retries() {
    lab.inspect {
      var (client, firstRequest) = try startCall()
      var servers: Set<ServerID> = []
      for _ in 1...30 {
        guard let (retry, server) = request(in: fireRetryTimer(&client)) else {
          throw Violation(
            .progress(.callsComplete),
            "Expected the client to resend its request when the retry timer expired, but it did not.",
            advice: "What does `retryTimerFired` do while a call is pending?")
        }
        try require(
          retry == firstRequest, .safety(.clientRequests),
          "Expected the retry to be \(firstRequest.summary), but it was \(retry.summary).")
        servers.insert(server)
      }
      try require(
        servers.count == 3, .progress(.routes),
        "Expected the client to try all 3 servers when none responds, but it tried only \(servers.sorted()).",
        advice: "Which server does the client choose after a timeout?")

      try expectSessionRequestIsRetried()
    }
  }

  /// Checks that a client also resends its request for a session.
  private func expectSessionRequestIsRetried() throws {
    var client = makeClient()
    let sessionRequest = request(in: client.call([1]))?.request
    let retry = request(in: fireRetryTimer(&client))?.request
    try require(
      retry == sessionRequest, .convention(.clientRequests),
      "Expected the client to resend its session request, \(describe(sessionRequest)), but it sent \(describe(retry)).")
  }

  @Test("A second call starts only after the first has finished", .graded("§8"))
  func order() {
    lab.inspect {
      var (client, firstRequest) = try startCall()
      let afterSecondCall = client.call([2])
      try expectNoSecondExecution(of: firstRequest, by: request(in: afterSecondCall)?.request)
      try require(
        request(in: afterSecondCall) == nil, .convention(.clientRequests),
        """
        Expected the client to queue a call while another is in progress, but it sent \
        \(describe(request(in: afterSecondCall))).
        """)

      var clientCopy = client
      let retry = request(in: fireRetryTimer(&clientCopy))?.request
      try require(
        retry == firstRequest, retry == nil ? .progress(.clientRequests) : .safety(.clientRequests),
        """
        Expected the client to retry \(firstRequest.summary) while the next call is queued, but it sent \
        \(describe(retry)).
        """)

      // The first call finishes, so the second starts.
      let effects = client.receive(response(firstRequest.number, .done([9])), from: 1)
      try require(
        outcome(in: effects) == .done([9]),
        outcome(in: effects)?.isConclusive == true ? .safety(.clientRequests) : .progress(.clientRequests),
        """
        Expected the client to report that the call is done with the result [9], but it reported \
        \(describe(outcome(in: effects))).
        """)
      let secondRequest = request(in: finishPause(after: effects, &client))?.request
      let check: Check =
        switch secondRequest?.call {
        case nil: .progress(.clientRequests)
        case .open?: .convention(.clientRequests)
        default: .safety(.clientRequests)
        }
      try require(
        secondRequest?.call == .command([2], in: 7) && (secondRequest?.number ?? 0) > firstRequest.number, check,
        """
        Expected the client to send command [2] in session 7 with a number above \(firstRequest.number), but it sent \
        \(describe(secondRequest)).
        """)

      let afterDuplicate = client.receive(response(firstRequest.number, .done([9])), from: 1)
      try require(
        outcome(in: afterDuplicate) == nil, .safety(.clientRequests),
        """
        Expected the client to ignore a second response to the first call, but it reported \
        \(describe(outcome(in: afterDuplicate))).
        """)

      let afterLastCall = client.receive(response(secondRequest?.number ?? 0, .done([])), from: 1)
      try require(
        afterLastCall.contains(.disarmRetry), .convention(.clientRequests),
        "Expected the client to cancel its retry timer after the last call finished, but it did not.",
        advice: "")
    }
  }

  @Test("A call goes to the server that answered the previous call", .graded("thesis §6.2"))
  func sameServer() {
    lab.inspect {
      var (client, firstRequest) = try startCall()
      let responder = request(in: fireTimerExpectingResend(&client))?.server ?? 1
      _ = client.receive(response(firstRequest.number, .done([])), from: responder)
      let nextServer = request(in: client.call([2]))?.server
      try require(
        nextServer == responder, .convention(.routes),
        """
        Expected the next call to go to \(responder), which answered the previous call after S1 timed out, but it went \
        to \(nextServer?.description ?? "no server").
        """)
    }
  }

  @Test("The retry timeout doubles up to a maximum", .graded("§8"))
  func backoff() {
    lab.inspect {
      let settings = ServiceSettings(
        retry: .milliseconds(100) ... .milliseconds(200), maxRetryTimeout: .milliseconds(700))
      var (client, firstRequest) = try startCall(settings)
      var ranges: [ClosedRange<Duration>] = []
      for _ in 1...5 { ranges += timeout(in: client.retryTimerFired()).map { [$0] } ?? [] }
      let expected: [ClosedRange<Duration>] = [
        .milliseconds(200) ... .milliseconds(400), .milliseconds(350) ... .milliseconds(700),
        .milliseconds(350) ... .milliseconds(700), .milliseconds(350) ... .milliseconds(700),
        .milliseconds(350) ... .milliseconds(700),
      ]
      try require(
        ranges == expected, .convention(.exponentialBackoff),
        "Expected retry timeouts of \(describe(expected)), but got \(describe(ranges)).")

      _ = client.call([2])
      let secondRequest = request(in: client.receive(response(firstRequest.number, .done([])), from: 1))?.request
      try require(
        secondRequest != nil, .progress(.clientRequests),
        """
        Expected the client to send the queued call once the first had finished, but it sent \(describe(secondRequest)).
        """)
      let nextTimeout = timeout(in: client.retryTimerFired())
      try require(
        nextTimeout == expected[0], .convention(.exponentialBackoff),
        """
        Expected the backoff to reset for a new call, with a second timeout of \(describe([expected[0]])), but got \
        \(describe(nextTimeout.map { [$0] } ?? [])).
        """)

      (client, firstRequest) = try startCall(settings)
      _ = client.receive(response(firstRequest.number, .busy), from: 1)
      let timeoutAfterBusy = timeout(in: client.retryTimerFired())
      try require(
        timeoutAfterBusy == expected[0], .convention(.exponentialBackoff),
        """
        Expected the client to back off after a busy response too, with a timeout of \(describe([expected[0]])), but \
        got \(describe(timeoutAfterBusy.map { [$0] } ?? [])).
        """)
    }
  }

  @Test("A command that was never sent is reported as refused", .graded("§8"))
  func neverSent() {
    lab.inspect {
      var client = makeClient(ServiceSettings(attempts: 1))
      _ = client.call([1])
      let outcome = outcome(in: fireRetryTimer(&client))
      guard case .refused? = outcome else {
        throw Violation(
          .convention(.clientRequests),
          """
          Expected the call to be refused, but the client reported \(describe(outcome)). No session was opened, so the \
          command was never sent.
          """)
      }
    }
  }

  @Test("An uncertain outcome is reported as unknown, and the call is not retried", .graded("§8"))
  func unknown() {
    lab.inspect {
      try expectNewSession()

      // All three attempts time out.
      var (client, firstRequest) = try startCall(ServiceSettings(attempts: 3))
      let earlierEffects = fireTimerExpectingResend(&client) + fireTimerExpectingResend(&client)
      let effects = fireRetryTimer(&client)
      try expectNextCall(by: client, after: outcome(in: earlierEffects + effects))
      try expectNoSecondExecution(of: firstRequest, by: request(in: effects)?.request)
      try expectUnknown(
        outcome(in: effects), ifPending: .convention(.clientRequests),
        """
        Expected the outcome to be unknown after three unanswered attempts, but the client reported \
        \(describe(outcome(in: effects))).
        """)
      try require(
        request(in: effects) == nil, .convention(.clientRequests),
        "Expected the client to stop sending a call after reporting it as unknown, but it sent another request.")

      let afterLateResponse = client.receive(response(firstRequest.number, .done([1])), from: 1)
      try require(
        outcome(in: afterLateResponse) == nil, .safety(.clientRequests),
        """
        Expected the client to ignore a late response to an abandoned call, but it reported \
        \(describe(outcome(in: afterLateResponse))).
        """)

      try expectUnknownAfterTimeoutAndBusy()
    }
  }

  /// Checks that a "busy" response to the last attempt does not rule out that an earlier one was executed.
  private func expectUnknownAfterTimeoutAndBusy() throws {
    var (client, firstRequest) = try startCall(ServiceSettings(attempts: 2))
    _ = fireTimerExpectingResend(&client)
    let afterBusy = client.receive(response(firstRequest.number, .busy), from: 2)
    let finalOutcome = outcome(in: afterBusy + fireRetryTimer(&client))
    try expectUnknown(
      finalOutcome, ifPending: .convention(.clientRequests),
      """
      The first attempt got no response, and the last one got "busy". Expected the outcome to be unknown, because \
      the first attempt may have been executed, but the client reported \(describe(finalOutcome)).
      """)
  }

  /// Checks that a client can make another call after its attempts at the first one are used up.
  private func expectNextCall(by client: Client, after previous: CallOutcome?) throws {
    var client = client
    let nextRequest = request(in: finishPause(after: client.call([2]), &client))?.request
    guard previous != nil else { return try expectOutcomesInOrder(by: nextRequest, in: client) }
    try require(
      nextRequest != nil, .progress(.callsComplete),
      "Expected the client to send a new call after giving up on the previous one, but it sent no request.",
      advice: "Does giving up end the call, so that the next one can start?")
  }

  /// Requires that a later call reports no result while the first has no outcome. Outcomes are matched by order.
  private func expectOutcomesInOrder(by request: Request?, in client: Client) throws {
    guard let request, case .command(let command, _) = request.call, command != [1] else { return }
    var client = client
    try require(
      outcome(in: client.receive(response(request.number, .done([8])), from: 1)) != .done([8]),
      .safety(.clientRequests),
      "Expected the client to report the outcome of its first call, but it reported the result of the second instead.")
  }

  /// Checks how the client continues after its session has expired.
  private func expectNewSession() throws {
    var (client, firstRequest) = try startCall()
    _ = client.call([5])

    // The session expires, and the client opens session 8 for its queued call.
    let afterExpiry = client.receive(response(firstRequest.number, .expired), from: 1)
    let nextRequest = request(in: finishPause(after: afterExpiry, &client))?.request
    var clientWithoutSession = client
    let afterReopening = client.receive(response(nextRequest?.number ?? 0, .opened(8)), from: 1)
    try expectNoSecondExecution(of: firstRequest, by: request(in: afterReopening)?.request)
    if outcome(in: afterExpiry + afterReopening) == nil {
      try expectOutcomesInOrder(by: request(in: afterReopening)?.request, in: client)
    }

    // The first call's result arrives late, either before or after the new session is opened.
    let lateResult = response(firstRequest.number, .done([1]))
    let lateOutcome = outcome(
      in: clientWithoutSession.receive(lateResult, from: 1) + client.receive(lateResult, from: 1))
    try require(
      outcome(in: afterExpiry) == nil || lateOutcome == nil, .safety(.clientRequests),
      "Expected the client to ignore a late result from its expired session, but it reported \(describe(lateOutcome)).")

    try expectUnknown(
      outcome(in: afterExpiry), ifPending: .progress(.clientRequests),
      """
      Expected the outcome to be unknown, but the client reported \(describe(outcome(in: afterExpiry))). The command \
      may have been executed before the session expired.
      """)
    try require(
      nextRequest?.call == .open && (nextRequest?.number ?? 0) > firstRequest.number,
      .convention(.sessions),
      """
      Expected the client to request a new session, with a new request number, after its session expired, but it \
      sent \(describe(nextRequest)).
      """)
  }

  @Test("A call's outcome is unknown if its result was not cached", .graded("lesson 6"))
  func resultNotKept() {
    lab.inspect {
      var (client, firstRequest) = try startCall()
      // The server has executed the command, but its result was too large to cache.
      let effects = client.receive(response(firstRequest.number, .resultNotKept), from: 1)
      try expectUnknown(
        outcome(in: effects), ifPending: .progress(.clientRequests),
        """
        Expected the outcome to be unknown, because the command's result was not cached, but the client reported \
        \(describe(outcome(in: effects))).
        """)

      let nextRequest = request(in: client.call([2]))?.request
      try require(
        nextRequest?.call == .command([2], in: 7), .convention(.clientRequests),
        "Expected the client to send command [2] in the existing session, but it sent \(describe(nextRequest)).")
    }
  }

  @Test("The client reports a refusal and retries a busy server", .graded("lesson 6"))
  func refusals() {
    lab.inspect {
      var (client, firstRequest) = try startCall()
      let afterBusy = client.receive(response(firstRequest.number, .busy), from: 1)
      try require(
        outcome(in: afterBusy) == nil,
        outcome(in: afterBusy)?.isConclusive == true ? .safety(.limits) : .convention(.limits),
        """
        Expected the call to continue after a \"busy\" response, but the client reported \
        \(describe(outcome(in: afterBusy))).
        """)
      try require(
        request(in: afterBusy) == nil, .convention(.limits),
        """
        Expected the client to wait for its retry timer after a \"busy\" response, but it sent a request \
        immediately.
        """)

      let retry = request(in: fireRetryTimer(&client))
      try expectNoSecondExecution(of: firstRequest, by: retry?.request)
      try require(
        retry?.request == firstRequest, .convention(.limits),
        """
        Expected the client to resend \(firstRequest.summary) after a "busy" response, but it sent \
        \(describe(retry?.request)).
        """)
      try require(
        retry?.server == 1, .convention(.routes),
        "Expected the retry to go to S1, the leader that responded \"busy\", but it went to \(retry?.server ?? 1).")

      let afterRefusal = client.receive(response(firstRequest.number, .refused("too long")), from: 1)
      try require(
        outcome(in: afterRefusal) == .refused("too long"),
        .convention(.limits),
        """
        Expected the client to report a refusal with the reason \"too long\", but it reported \
        \(describe(outcome(in: afterRefusal))).
        """)
    }
  }

  /// Answers every request with a redirect to the server that `hints` specifies. Returns the servers that the client
  /// contacts before it stops and waits for its timer.
  private func redirectAllRequests(
    of client: inout Client, startingWith effects: [ClientEffect], hints: [ServerID: ServerID] = [:]
  ) -> [ServerID] {
    var effects = effects
    var contacted: [ServerID] = []
    while contacted.count < 20, let (request, server) = request(in: effects) {
      contacted.append(server)
      effects = client.receive(response(request.number, .redirected(to: hints[server])), from: server)
    }
    return contacted
  }

  @Test("The client tries each server once per round, regardless of leader hints", .graded("thesis §6.2"))
  func rounds() {
    lab.inspect {
      var client = makeClient()
      var effects = client.call([1])
      for number in 1...3 {
        let contacted = redirectAllRequests(of: &client, startingWith: effects, hints: [1: 3, 3: 1, 2: 2])
        try require(
          contacted.sorted() == [1, 2, 3], .convention(.routes),
          """
          Expected the client to try each server once in round \(number), but it tried \(contacted). S1 redirects to \
          S3, S3 to S1, and S2 to itself.
          """)
        effects = fireRetryTimer(&client)
      }

      try expectRoundStartsAtLeader()
    }
  }

  /// Checks that a new call tries the last known leader first, and then the other servers.
  private func expectRoundStartsAtLeader() throws {
    var (client, firstRequest) = try startCall()
    _ = client.receive(response(firstRequest.number, .redirected(to: 2)), from: 1)
    _ = client.receive(response(firstRequest.number, .done([])), from: 2)

    let contacted = redirectAllRequests(of: &client, startingWith: client.call([2]))
    try require(
      contacted.first == 2 && contacted.sorted() == [1, 2, 3], .convention(.routes),
      """
      Expected the client to try the former leader S2 first, and then S1 and S3 without waiting, but it tried \
      \(contacted).
      """)
  }

  @Test("The client follows a leader hint immediately and avoids redirect loops", .graded("thesis §6.2"))
  func hints() {
    lab.inspect {
      // A client with unlimited attempts, whose command never gets a result, must keep retrying.
      var call = try PendingCall(attempts: nil)
      try call.expectEndlessRetries()
    }
    lab.inspect {
      var (client, firstRequest) = try startCall()
      let effects = client.receive(response(firstRequest.number, .redirected(to: 3)), from: 1)
      try require(
        outcome(in: effects)?.isConclusive != true, .safety(.clientRequests),
        "Expected the call to continue after a redirect, but the client reported \(describe(outcome(in: effects))).")
      let attemptAtS3 = request(in: effects)
      try expectNoSecondExecution(of: firstRequest, by: attemptAtS3?.request)
      try require(
        attemptAtS3?.server == 3 && attemptAtS3?.request == firstRequest, .convention(.routes),
        """
        Expected the client to send \(firstRequest.summary) to S3 as soon as S1 redirected it there, but it sent \
        \(describe(attemptAtS3)).
        """)

      let afterSecondRedirect = client.receive(response(firstRequest.number, .redirected(to: 2)), from: 1)
      try require(
        request(in: afterSecondRedirect) == nil, .convention(.routes),
        """
        Expected the client to ignore a redirect from S1 while waiting for S3, but it sent \
        \(describe(request(in: afterSecondRedirect))).
        """)

      let attemptAtS2 = request(in: client.receive(response(firstRequest.number, .redirected(to: nil)), from: 3))
      try require(
        attemptAtS2?.server == 2 && attemptAtS2?.request == firstRequest, .convention(.routes),
        """
        Expected the client to send \(firstRequest.summary) to S2, the only untried server, immediately, but it sent \
        \(describe(attemptAtS2)).
        """)

      let afterLastRedirect = client.receive(response(firstRequest.number, .redirected(to: 1)), from: 2)
      try require(
        request(in: afterLastRedirect) == nil, .convention(.routes),
        "Expected the client to wait for its retry timer after trying every server, but it sent another request.")
      let retry = request(in: fireRetryTimer(&client))?.request
      try require(
        retry == firstRequest, .convention(.routes),
        """
        Expected the client to send \(firstRequest.summary) when the retry timer expired, but it sent \
        \(describe(retry)).
        """)

      try expectRedirectUsesAnAttempt()
    }
  }

  /// Checks that following a redirect counts toward the limit on attempts.
  private func expectRedirectUsesAnAttempt() throws {
    var (client, firstRequest) = try startCall(ServiceSettings(attempts: 2))
    let afterRedirect = client.receive(response(firstRequest.number, .redirected(to: 2)), from: 1)
    let thirdAttempt = request(in: afterRedirect) == nil ? nil : request(in: fireRetryTimer(&client))
    try require(
      thirdAttempt == nil, .convention(.callsComplete),
      """
      Expected following a redirect to count as the second of two attempts, but the client then sent \
      \(describe(thirdAttempt)).
      """,
      advice: "Where does the client count attempts, and does a redirect take that path?")
  }

  @Test("A late response from one server is not attributed to another", .graded("thesis §6.2"))
  func lateResponses() {
    lab.inspect {
      let answers: [Response.Answer] = [.opened(9), .done([]), .resultNotKept, .refused("no"), .expired, .busy]
      for answer in tracked(answers) {
        var (client, current) = try startCallWithPositiveNumber()
        let effects = client.receive(response(current.number - 1, answer), from: 1)
        let retry = request(in: fireRetryTimer(&client))?.request
        let hasStalled = outcome(in: effects) == nil && retry == nil
        let isHarmless = outcome(in: effects) == .unknown || hasStalled
        try require(
          outcome(in: effects) == nil && retry == current,
          isHarmless ? .progress(.clientRequests) : .safety(.clientRequests),
          """
          A late response to an earlier request arrived: \(response(current.number - 1, answer)). Expected the client \
          to keep retrying \(current.summary), but it reported \(describe(outcome(in: effects))) and sent \
          \(describe(retry)).
          """)
      }

      try expectLateBusyIsIgnored()
    }
  }

  /// Checks that a late "busy" from S1 does not make the client forget which servers it has tried in this round.
  private func expectLateBusyIsIgnored() throws {
    var (client, firstRequest) = try startCall()
    let secondServer = request(in: fireTimerExpectingResend(&client))?.server
    _ = client.receive(response(firstRequest.number, .busy), from: 1)
    let thirdServer = request(in: fireTimerExpectingResend(&client))?.server
    let retried = [secondServer, thirdServer].compactMap { $0 }
    checkSetup(
      retried.sorted() == [2, 3],
      "Expected two calls of `retryTimerFired` to try S2 and S3 after S1, but the client tried \(retried).")

    let afterRedirect = client.receive(
      response(firstRequest.number, .redirected(to: secondServer)), from: thirdServer ?? 1)
    try require(
      request(in: afterRedirect) == nil, .convention(.routes),
      """
      Expected the client to wait for its retry timer after trying every server, but it sent \
      \(describe(request(in: afterRedirect)?.request)). S1 and \(secondServer ?? 2) timed out, and \(thirdServer ?? 3) \
      redirected the client to \(secondServer ?? 2).
      """)
  }

  @Test("The client tracks membership changes", .graded("§6"))
  func members() {
    lab.inspect {
      try expectMembersAreLearned()

      var (client, current) = try startCallWithPositiveNumber()
      let updates: [(members: ServerSet, index: Index, expected: ServerSet)] = [
        ([1, 2, 3, 7], 8, [1, 2, 3, 7]), ([1, 2, 3], 4, [1, 2, 3, 7]), ([], 9, [1, 2, 3, 7]),
        ([4, 5, 6], 9, [4, 5, 6]),
      ]
      for (members, index, expected) in tracked(updates) {
        // A late response only updates the members.
        _ = client.receive(
          Response(to: current.number - 1, .redirected(to: nil), members: members, asOf: index), from: 1)
        try require(
          client.members == expected, .convention(.routes),
          """
          Expected the client's members to be \(expected) after a response that lists \(members) at index \(index), \
          but they are \(client.members).
          """)
      }

      let effects = client.receive(response(current.number, .redirected(to: nil)), from: 1)
      let attempts = [effects] + (1...3).map { _ in fireRetryTimer(&client) }
      let servers = Array(attempts.compactMap { request(in: $0)?.server }.prefix(3))
      try require(
        Set(servers) == [4, 5, 6], .convention(.routes),
        "Expected the client to try the current members {S4, S5, S6}, but it tried \(servers).")
    }
  }

  /// Checks that a client that knows only S1 learns the other members from its first response.
  private func expectMembersAreLearned() throws {
    var client = Client(of: [1])
    let number = request(in: client.call([1]))?.request.number ?? 0
    _ = client.receive(response(number, .opened(7)), from: 1)
    try require(
      client.members == [1, 2, 3], .convention(.routes),
      """
      Expected the client to learn the members {S1, S2, S3} from a response, but its members are \
      \(client.members). Servers with no configuration entry in their logs report their initial members at index 0.
      """)
  }

  @Test("The client tries former members if no member responds", .graded("§6"))
  func formerMembers() {
    lab.inspect {
      var (client, current) = try startCallWithPositiveNumber()
      for (members, index) in tracked([([4, 5], 8), ([6], 9)] as [(ServerSet, Index)]) {
        _ = client.receive(
          Response(to: current.number - 1, .redirected(to: nil), members: members, asOf: index), from: 1)
      }
      checkSetup(
        client.members == [6],
        "Expected the members {S6} after `receive` with that list at index 9, but the client has \(client.members).")

      let servers = (1...60).compactMap { _ in request(in: fireRetryTimer(&client))?.server }
      try require(
        servers.prefix(5).sorted() == [2, 3, 4, 5, 6],
        .convention(.routes),
        """
        Expected the client to try S2 through S6 after S1 timed out, but it tried \(Array(servers.prefix(5))). The \
        members were {S1, S2, S3}, then {S4, S5}, and finally {S6}, and no server responds.
        """)
    }
  }
}
