import Checkers
import KeyValue
import LabSuite
import Testing
import Vocabulary

/// Tests of the client alone, without servers.
@Suite("Calls")
struct Calls {
  private func client(_ settings: ServiceSettings = ServiceSettings()) -> Client { Client(of: [1, 2, 3], settings) }

  /// Returns the first request among the effects, and its destination.
  private func request(in effects: [ClientEffect]) -> (request: Request, server: ServerID)? {
    for case .send(let request, let server) in effects { return (request, server) }
    return nil
  }

  private func outcome(in effects: [ClientEffect]) -> CallOutcome? {
    for case .report(let outcome) in effects { return outcome }
    return nil
  }

  private func timeout(in effects: [ClientEffect]) -> ClosedRange<Duration>? {
    for case .armRetry(let range) in effects { return range }
    return nil
  }

  private func response(_ number: UInt64, _ answer: Response.Answer) -> Response {
    Response(to: number, answer, members: [1, 2, 3], asOf: .zero)
  }

  private func words(_ ranges: [ClosedRange<Duration>]) -> String {
    ranges.isEmpty ? "nothing" : ranges.map { "\($0.lowerBound) to \($0.upperBound)" }.joined(separator: ", ")
  }

  private func words(_ outcome: CallOutcome?) -> String {
    if case .done(let result)? = outcome { return "\"done\" with the result \(result)" }
    return outcome.map { "\"\($0)\"" } ?? "nothing"
  }

  private func words(_ request: Request?) -> String { request?.inWords ?? "no request" }

  private func sent(_ found: (request: Request, server: ServerID)?) -> String {
    found.map { "\($0.request.inWords) to \($0.server)" } ?? "no request"
  }

  /// Requires that `request` does not carry the command of `first` under another number or in another session.
  private func expectNoSecondExecution(of first: Request, by request: Request?) throws {
    guard let request, case .command([1], _) = request.call else { return }
    try require(
      request == first, .safety(.clientRequests),
      "Expected any retry to be \(first.inWords), but the client sent the command again as \(request.inWords).")
  }

  /// Requires the outcome of a command that may have been executed to be unknown.
  private func expectUnknown(_ outcome: CallOutcome?, ifPending check: Check, _ explanation: String) throws {
    try require(outcome == .unknown, outcome == nil ? check : .safety(.clientRequests), explanation)
  }

  /// Like `openCall`, for a test that subtracts from the request's number. An unfinished client may leave it at zero.
  private func openNumberedCall() throws -> (Client, Request) {
    let (client, request) = try openCall()
    try require(
      request.number > 0, .progress(.clientRequests),
      "Expected the first command to have a higher number than the session request, but it has number 0.")
    return (client, request)
  }

  /// Returns a client for which S1 has opened session 7, and the request for its first command, which it sent to S1.
  private func openCall(_ settings: ServiceSettings = ServiceSettings()) throws -> (Client, Request) {
    var client = client(settings)
    guard let first = request(in: client.call([1])) else {
      throw Violation(
        .progress(.clientRequests), "Expected the client to send a request for its first call, but it sent none.")
    }
    try require(
      first.request.call == .open, .progress(.clientRequests),
      "Expected a client without a session to request one, but it sent \(first.request.inWords).")
    if first.server != 1 {
      _ = endPause(client.receive(response(first.request.number, .redirected(to: 1)), from: first.server), &client)
    }
    let second = request(in: endPause(client.receive(response(first.request.number, .opened(7)), from: 1), &client))
    try require(
      second?.request.call == .command([1], in: 7), .progress(.clientRequests),
      "Expected the client to send command [1] in the newly opened session 7, but it sent \(words(second?.request)).")
    guard let second else { return (client, first.request) }
    try lab.conventions.require(
      second.request.number > first.request.number, .convention(.clientRequests),
      """
      Expected the second request to have a higher number than the first (\(first.request.number)), but its number is \
      \(second.request.number).
      """)
    checkSetup(
      second.server == 1,
      "Expected the client to send its command to S1, which opened its session, but it sent \(sent(second)).")
    return (client, second.request)
  }

  /// Returns an event's effects. If the client has armed its timer instead of sending a request, it is pausing, and
  /// the effects at the end of that pause are included.
  private func endPause(_ effects: [ClientEffect], _ client: inout Client) -> [ClientEffect] {
    request(in: effects) == nil && timeout(in: effects) != nil ? effects + client.retryTimerFired() : effects
  }

  /// Fires the retry timer, and lets the client finish any pause before its next attempt.
  private func retry(_ client: inout Client) -> [ClientEffect] { endPause(client.retryTimerFired(), &client) }

  /// Like `retry`, for a client that has attempts left.
  private func timeOut(_ client: inout Client) -> [ClientEffect] {
    let effects = retry(&client)
    checkSetup(
      request(in: effects) != nil,
      "Expected `retryTimerFired` to resend a request that has attempts left, but the client sent nothing.")
    return effects
  }

  @Test("Every retry resends the same request", .graded("§8, thesis §6.3"))
  func retries() {
    lab.inspect {
      var (client, first) = try openCall()
      var servers: Set<ServerID> = []
      for _ in 1...30 {
        guard let (again, server) = request(in: retry(&client)) else {
          throw Violation(
            .progress(.callsComplete),
            "Expected the client to resend its request when the retry timer expired, but it did not.",
            advice: "What does `retryTimerFired` do while a call is pending?")
        }
        try require(
          again == first, .safety(.clientRequests),
          "Expected the retry to be \(first.inWords), but it was \(again.inWords).")
        servers.insert(server)
      }
      try require(
        servers.count == 3, .progress(.routes),
        "Expected the client to try all 3 servers when none responds, but it tried only \(servers.sorted()).",
        advice: "Which server does the client choose after a timeout?")
      var other = self.client()
      let opening = request(in: other.call([1]))?.request
      let again = request(in: retry(&other))?.request
      try require(
        again == opening, .convention(.clientRequests),
        "Expected the client to resend its session request, \(words(opening)), but it sent \(words(again)).")
    }
  }

  @Test("A second call starts only after the first has finished", .graded("§8"))
  func order() {
    lab.inspect {
      var (client, first) = try openCall()
      let early = client.call([2])
      try expectNoSecondExecution(of: first, by: request(in: early)?.request)
      try require(
        request(in: early) == nil, .convention(.clientRequests),
        """
        Expected the client to queue a call while another is in progress, but it sent \
        \(sent(request(in: early))).
        """)
      var waiting = client
      let again = request(in: retry(&waiting))?.request
      try require(
        again == first, again == nil ? .progress(.clientRequests) : .safety(.clientRequests),
        "Expected the client to retry \(first.inWords) while the next call is queued, but it sent \(words(again)).")
      let effects = client.receive(response(first.number, .done([9])), from: 1)
      try require(
        outcome(in: effects) == .done([9]),
        outcome(in: effects)?.isConclusive == true ? .safety(.clientRequests) : .progress(.clientRequests),
        """
        Expected the client to report that the call is done with the result [9], but it reported \
        \(words(outcome(in: effects))).
        """)
      let second = request(in: endPause(effects, &client))?.request
      try require(
        second?.call == .command([2], in: 7) && (second?.number ?? 0) > first.number,
        second == nil
          ? .progress(.clientRequests)
          : second?.call == .open ? .convention(.clientRequests) : .safety(.clientRequests),
        """
        Expected the client to send command [2] in session 7 with a number above \(first.number), but it sent \
        \(words(second)).
        """)
      let late = client.receive(response(first.number, .done([9])), from: 1)
      try require(
        outcome(in: late) == nil, .safety(.clientRequests),
        """
        Expected the client to ignore a second response to the first call, but it reported \
        \(words(outcome(in: late))).
        """)
      let idle = client.receive(response(second?.number ?? 0, .done([])), from: 1)
      try require(
        idle.contains(.disarmRetry), .convention(.clientRequests),
        "Expected the client to cancel its retry timer after the last call finished, but it did not.",
        advice: "")
    }
  }

  @Test("A call goes to the server that answered the previous call", .graded("thesis §6.2"))
  func sameServer() {
    lab.inspect {
      var (client, first) = try openCall()
      let second = request(in: timeOut(&client))?.server ?? 1
      _ = client.receive(response(first.number, .done([])), from: second)
      let next = request(in: client.call([2]))?.server
      try require(
        next == second, .convention(.routes),
        """
        Expected the next call to go to \(second), which answered the previous call after S1 timed out, but it went to \
        \(next?.description ?? "no server").
        """)
    }
  }

  @Test("The retry timeout doubles up to a maximum", .graded("§8"))
  func backoff() {
    lab.inspect {
      let settings = ServiceSettings(
        retry: .milliseconds(100) ... .milliseconds(200), maxRetryTimeout: .milliseconds(700))
      var (client, first) = try openCall(settings)
      var ranges: [ClosedRange<Duration>] = []
      for _ in 1...5 { ranges += timeout(in: client.retryTimerFired()).map { [$0] } ?? [] }
      let expected: [ClosedRange<Duration>] = [
        .milliseconds(200) ... .milliseconds(400), .milliseconds(350) ... .milliseconds(700),
        .milliseconds(350) ... .milliseconds(700), .milliseconds(350) ... .milliseconds(700),
        .milliseconds(350) ... .milliseconds(700),
      ]
      try require(
        ranges == expected, .convention(.exponentialBackoff),
        "Expected retry timeouts of \(words(expected)), but got \(words(ranges)).")
      _ = client.call([2])
      let second = request(in: client.receive(response(first.number, .done([])), from: 1))?.request
      try require(
        second != nil, .progress(.clientRequests),
        "Expected the client to send the queued call once the first had finished, but it sent \(words(second)).")
      let next = timeout(in: client.retryTimerFired())
      try require(
        next == expected[0], .convention(.exponentialBackoff),
        """
        Expected the backoff to reset for a new call, with a second timeout of \(words([expected[0]])), but got \
        \(words(next.map { [$0] } ?? [])).
        """)
      (client, first) = try openCall(settings)
      _ = client.receive(response(first.number, .busy), from: 1)
      let afterBusy = timeout(in: client.retryTimerFired())
      try require(
        afterBusy == expected[0], .convention(.exponentialBackoff),
        """
        Expected the client to back off after a busy response too, with a timeout of \(words([expected[0]])), but got \
        \(words(afterBusy.map { [$0] } ?? [])).
        """)
    }
  }

  @Test("A command that was never sent is reported as refused", .graded("§8"))
  func neverSent() {
    lab.inspect {
      var client = client(ServiceSettings(attempts: 1))
      _ = client.call([1])
      let outcome = outcome(in: retry(&client))
      guard case .refused? = outcome else {
        throw Violation(
          .convention(.clientRequests),
          """
          Expected the call to be refused, but the client reported \(words(outcome)). No session was opened, so the \
          command was never sent.
          """)
      }
    }
  }

  @Test("An uncertain outcome is reported as unknown, and the call is not retried", .graded("§8"))
  func unknown() {
    lab.inspect {
      try expectNewSession()
      var (client, first) = try openCall(ServiceSettings(attempts: 3))
      let earlier = timeOut(&client) + timeOut(&client)
      let effects = retry(&client)
      try expectNextCall(by: client, after: outcome(in: earlier + effects))
      try expectNoSecondExecution(of: first, by: request(in: effects)?.request)
      try expectUnknown(
        outcome(in: effects), ifPending: .convention(.clientRequests),
        """
        Expected the outcome to be unknown after three unanswered attempts, but the client reported \
        \(words(outcome(in: effects))).
        """)
      try require(
        request(in: effects) == nil, .convention(.clientRequests),
        "Expected the client to stop sending a call after reporting it as unknown, but it sent another request.")
      let late = client.receive(response(first.number, .done([1])), from: 1)
      try require(
        outcome(in: late) == nil, .safety(.clientRequests),
        """
        Expected the client to ignore a late response to an abandoned call, but it reported \
        \(words(outcome(in: late))).
        """)
      var (patient, only) = try openCall(ServiceSettings(attempts: 2))
      _ = timeOut(&patient)
      let busy = patient.receive(response(only.number, .busy), from: 2)
      let last = outcome(in: busy + retry(&patient))
      try expectUnknown(
        last, ifPending: .convention(.clientRequests),
        """
        The first attempt got no response, and the last one got "busy". Expected the outcome to be unknown, because \
        the first attempt may have been executed, but the client reported \(words(last)).
        """)
    }
  }

  /// Checks that a client can make another call after its attempts at the first one are used up.
  private func expectNextCall(by client: Client, after previous: CallOutcome?) throws {
    var client = client
    let next = request(in: endPause(client.call([2]), &client))?.request
    guard previous != nil else { return try expectNoOvertaking(by: next, in: client) }
    try require(
      next != nil, .progress(.callsComplete),
      "Expected the client to send a new call after giving up on the previous one, but it sent no request.",
      advice: "Does giving up end the call, so that the next one can start?")
  }

  /// Requires that a later call reports no result while the first has no outcome. Outcomes are matched by order.
  private func expectNoOvertaking(by request: Request?, in client: Client) throws {
    guard let request, case .command(let command, _) = request.call, command != [1] else { return }
    var client = client
    try require(
      outcome(in: client.receive(response(request.number, .done([8])), from: 1)) != .done([8]),
      .safety(.clientRequests),
      "Expected the client to report the outcome of its first call, but it reported the result of the second instead.")
  }

  /// Checks how the client continues after its session has expired.
  private func expectNewSession() throws {
    let (opened, request) = try openCall()
    var other = opened
    _ = other.call([5])
    let expired = other.receive(response(request.number, .expired), from: 1)
    let next = self.request(in: endPause(expired, &other))?.request
    var waiting = other
    let reopened = other.receive(response(next?.number ?? 0, .opened(8)), from: 1)
    try expectNoSecondExecution(of: request, by: self.request(in: reopened)?.request)
    if outcome(in: expired + reopened) == nil {
      try expectNoOvertaking(by: self.request(in: reopened)?.request, in: other)
    }
    let late = response(request.number, .done([1]))
    let mistaken = outcome(in: waiting.receive(late, from: 1) + other.receive(late, from: 1))
    try require(
      outcome(in: expired) == nil || mistaken == nil, .safety(.clientRequests),
      "Expected the client to ignore a late result from its expired session, but it reported \(words(mistaken)).")
    try expectUnknown(
      outcome(in: expired), ifPending: .progress(.clientRequests),
      """
      Expected the outcome to be unknown, but the client reported \(words(outcome(in: expired))). The command may \
      have been executed before the session expired.
      """)
    try require(
      next?.call == .open && (next?.number ?? 0) > request.number,
      next?.call == .open ? .convention(.sessions) : .progress(.sessions),
      """
      Expected the client to request a new session, with a new request number, after its session expired, but it \
      sent \(words(next)).
      """, advice: Property.clientRequests.advice)
  }

  @Test("A call's outcome is unknown if its result was not cached", .graded("lesson 6"))
  func resultNotKept() {
    lab.inspect {
      var (client, first) = try openCall()
      let effects = client.receive(response(first.number, .resultNotKept), from: 1)
      try expectUnknown(
        outcome(in: effects), ifPending: .progress(.clientRequests),
        """
        Expected the outcome to be unknown, because the command's result was not cached, but the client reported \
        \(words(outcome(in: effects))).
        """)
      let next = request(in: client.call([2]))?.request
      try require(
        next?.call == .command([2], in: 7), .convention(.clientRequests),
        "Expected the client to send command [2] in the existing session, but it sent \(words(next)).")
    }
  }

  @Test("The client reports a refusal and retries a busy server", .graded("lesson 6"))
  func refusals() {
    lab.inspect {
      var (client, first) = try openCall()
      let busy = client.receive(response(first.number, .busy), from: 1)
      try require(
        outcome(in: busy) == nil, outcome(in: busy)?.isConclusive == true ? .safety(.limits) : .convention(.limits),
        "Expected the call to continue after a \"busy\" response, but the client reported \(words(outcome(in: busy))).")
      try require(
        request(in: busy) == nil, .convention(.limits),
        """
        Expected the client to wait for its retry timer after a \"busy\" response, but it sent a request \
        immediately.
        """)
      let again = request(in: retry(&client))
      try expectNoSecondExecution(of: first, by: again?.request)
      try require(
        again?.request == first, .convention(.limits),
        """
        Expected the client to resend \(first.inWords) after a "busy" response, but it sent \
        \(words(again?.request)).
        """)
      try require(
        again?.server == 1, .convention(.routes),
        "Expected the retry to go to S1, the leader that responded \"busy\", but it went to \(again?.server ?? 1).")
      let refused = client.receive(response(first.number, .refused("too long")), from: 1)
      try require(
        outcome(in: refused) == .refused("too long"),
        outcome(in: refused) == nil ? .progress(.limits) : .convention(.limits),
        """
        Expected the client to report a refusal with the reason \"too long\", but it reported \
        \(words(outcome(in: refused))).
        """)
    }
  }

  /// Answers every request with a redirect to the server that `hints` specifies. Returns the servers that the client
  /// contacts before it stops and waits for its timer.
  private func round(
    of client: inout Client, beginning effects: [ClientEffect], _ hints: [ServerID: ServerID] = [:]
  ) -> [ServerID] {
    var (effects, asked) = (effects, [ServerID]())
    while asked.count < 20, let (request, server) = request(in: effects) {
      asked.append(server)
      effects = client.receive(response(request.number, .redirected(to: hints[server])), from: server)
    }
    return asked
  }

  @Test("The client tries each server once per round, regardless of leader hints", .graded("thesis §6.2"))
  func rounds() {
    lab.inspect {
      var client = client()
      var effects = client.call([1])
      for number in 1...3 {
        let asked = round(of: &client, beginning: effects, [1: 3, 3: 1, 2: 2])
        try require(
          asked.sorted() == [1, 2, 3], .convention(.routes),
          """
          Expected the client to try each server once in round \(number), but it tried \(asked). S1 redirects to S3, \
          S3 to S1, and S2 to itself.
          """)
        effects = retry(&client)
      }
      var (other, first) = try openCall()
      _ = other.receive(response(first.number, .redirected(to: 2)), from: 1)
      _ = other.receive(response(first.number, .done([])), from: 2)
      let asked = round(of: &other, beginning: other.call([2]))
      try require(
        asked.first == 2 && asked.sorted() == [1, 2, 3], .convention(.routes),
        """
        Expected the client to try the former leader S2 first, and then S1 and S3 without waiting, but it tried \
        \(asked).
        """)
    }
  }

  @Test("The client follows a leader hint immediately and avoids redirect loops", .graded("thesis §6.2"))
  func hints() {
    lab.inspect {
      var call = try PendingCall(attempts: nil)
      try call.expectEndlessRetries()
    }
    lab.inspect {
      var (client, first) = try openCall()
      let effects = client.receive(response(first.number, .redirected(to: 3)), from: 1)
      try require(
        outcome(in: effects)?.isConclusive != true, .safety(.clientRequests),
        "Expected the call to continue after a redirect, but the client reported \(words(outcome(in: effects))).")
      let followed = request(in: effects)
      try expectNoSecondExecution(of: first, by: followed?.request)
      try require(
        followed?.server == 3 && followed?.request == first, .convention(.routes),
        """
        Expected the client to send \(first.inWords) to S3 as soon as S1 redirected it there, but it sent \
        \(sent(followed)).
        """)
      let double = client.receive(response(first.number, .redirected(to: 2)), from: 1)
      try require(
        request(in: double) == nil, .convention(.routes),
        """
        Expected the client to ignore a redirect from S1 while waiting for S3, but it sent \
        \(sent(request(in: double))).
        """)
      let last = request(in: client.receive(response(first.number, .redirected(to: nil)), from: 3))
      try require(
        last?.server == 2 && last?.request == first, .convention(.routes),
        """
        Expected the client to send \(first.inWords) to S2, the only untried server, immediately, but it sent \
        \(sent(last)).
        """)
      let end = client.receive(response(first.number, .redirected(to: 1)), from: 2)
      try require(
        request(in: end) == nil, .convention(.routes),
        "Expected the client to wait for its retry timer after trying every server, but it sent another request.")
      let next = request(in: retry(&client))?.request
      try require(
        next == first, .convention(.routes),
        "Expected the client to send \(first.inWords) when the retry timer expired, but it sent \(words(next)).")
      var (patient, only) = try openCall(ServiceSettings(attempts: 2))
      let redirect = patient.receive(response(only.number, .redirected(to: 2)), from: 1)
      let third = request(in: redirect) == nil ? nil : request(in: retry(&patient))
      try require(
        third == nil, .convention(.callsComplete),
        """
        Expected following a redirect to count as the second of two attempts, but the client then sent \
        \(sent(third)).
        """,
        advice: "Where does the client count attempts, and does a redirect take that path?")
    }
  }

  @Test("A late response from one server is not attributed to another", .graded("thesis §6.2"))
  func lateResponses() {
    lab.inspect {
      let answers: [Response.Answer] = [.opened(9), .done([]), .resultNotKept, .refused("no"), .expired, .busy]
      for answer in noted(answers) {
        var (client, current) = try openNumberedCall()
        let effects = client.receive(response(current.number - 1, answer), from: 1)
        let again = request(in: retry(&client))?.request
        let isHarmless = outcome(in: effects) == .unknown || outcome(in: effects) == nil && again == nil
        try require(
          outcome(in: effects) == nil && again == current,
          isHarmless ? .progress(.clientRequests) : .safety(.clientRequests),
          """
          A late response to an earlier request arrived: \(response(current.number - 1, answer)). Expected the client \
          to keep retrying \(current.inWords), but it reported \(words(outcome(in: effects))) and sent \
          \(words(again)).
          """)
      }
      var (client, first) = try openCall()
      let second = request(in: timeOut(&client))?.server
      _ = client.receive(response(first.number, .busy), from: 1)
      let third = request(in: timeOut(&client))?.server
      let retried = [second, third].compactMap { $0 }
      checkSetup(
        retried.sorted() == [2, 3],
        "Expected two calls of `retryTimerFired` to try S2 and S3 after S1, but the client tried \(retried).")
      let circle = client.receive(response(first.number, .redirected(to: second)), from: third ?? 1)
      try require(
        request(in: circle) == nil, .convention(.routes),
        """
        Expected the client to wait for its retry timer after trying every server, but it sent \
        \(words(request(in: circle)?.request)). S1 and \(second ?? 2) timed out, and \(third ?? 3) redirected the \
        client to \(second ?? 2).
        """)
    }
  }

  @Test("The client tracks membership changes", .graded("§6"))
  func members() {
    lab.inspect {
      var newcomer = Client(of: [1])
      _ = newcomer.receive(response(request(in: newcomer.call([1]))?.request.number ?? 0, .opened(7)), from: 1)
      // A client that never tries another server is stranded once S1 is gone.
      let isStranded = (1...30).allSatisfy { _ in request(in: retry(&newcomer))?.server == 1 }
      try require(
        newcomer.members == [1, 2, 3], isStranded ? .progress(.routes) : .convention(.routes),
        """
        Expected the client to learn the members {S1, S2, S3} from a response, but its members are \
        \(newcomer.members). Servers with no configuration entry in their logs report their initial members at index \
        0.
        """)
      var (client, call) = try openNumberedCall()
      let story: [(members: ServerSet, index: Index, expected: ServerSet)] = [
        ([1, 2, 3, 7], 8, [1, 2, 3, 7]), ([1, 2, 3], 4, [1, 2, 3, 7]), ([], 9, [1, 2, 3, 7]),
        ([4, 5, 6], 9, [4, 5, 6]),
      ]
      for (members, index, expected) in noted(story) {
        // A late response only updates the members.
        _ = client.receive(Response(to: call.number - 1, .redirected(to: nil), members: members, asOf: index), from: 1)
        try require(
          client.members == expected, .convention(.routes),
          """
          Expected the client's members to be \(expected) after a response that lists \(members) at index \(index), \
          but they are \(client.members).
          """)
      }
      let effects = client.receive(response(call.number, .redirected(to: nil)), from: 1)
      let attempts = [effects] + (1...3).map { _ in retry(&client) }
      let servers = Array(attempts.compactMap { request(in: $0)?.server }.prefix(3))
      try require(
        Set(servers) == [4, 5, 6], .convention(.routes),
        "Expected the client to try the current members {S4, S5, S6}, but it tried \(servers).")
    }
  }

  @Test("The client tries former members if no member responds", .graded("§6"))
  func formerMembers() {
    lab.inspect {
      var (client, call) = try openNumberedCall()
      for (members, index) in noted([([4, 5], 8), ([6], 9)] as [(ServerSet, Index)]) {
        _ = client.receive(Response(to: call.number - 1, .redirected(to: nil), members: members, asOf: index), from: 1)
      }
      checkSetup(
        client.members == [6],
        "Expected the members {S6} after `receive` with that list at index 9, but the client has \(client.members).")
      let servers = (1...60).compactMap { _ in request(in: retry(&client))?.server }
      try require(
        servers.prefix(5).sorted() == [2, 3, 4, 5, 6],
        Set(servers).isSuperset(of: [2, 3, 4, 5, 6]) ? .convention(.routes) : .progress(.routes),
        """
        Expected the client to try S2 through S6 after S1 timed out, but it tried \(Array(servers.prefix(5))). The \
        members were {S1, S2, S3}, then {S4, S5}, and finally {S6}, and no server responds.
        """)
    }
  }
}
