import Checkers
import KeyValue
import LabSuite
import Testing
import Vocabulary

/// The client by itself.
@Suite("Calls")
struct Calls {
  private func client(_ settings: ServiceSettings = ServiceSettings()) -> Client { Client(of: [1, 2, 3], settings) }

  /// The request among the effects, and its receiver.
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

  private func words(_ outcome: CallOutcome?) -> String { outcome.map { "\"\($0)\"" } ?? "none" }

  private func words(_ request: Request?) -> String { request.map { "\($0)" } ?? "no request" }

  private func sent(_ found: (request: Request, server: ServerID)?) -> String {
    found.map { "\($0.request) to \($0.server)" } ?? "no request"
  }

  /// A client with session 7, which S1 has opened. Its request for the first command is sent to S1.
  private func openCall(_ settings: ServiceSettings = ServiceSettings()) throws -> (Client, Request) {
    var client = client(settings)
    guard let first = request(in: client.call([1])) else {
      throw Violation(.clientRequests, "A call should be sent to a server; the client sends no request.")
    }
    try require(
      first.request.call == .open, .clientRequests,
      "A client without a session should request one; its request is \(first.request).")
    let second = request(in: client.receive(response(first.request.number, .opened(7)), from: first.server))
    try require(
      second?.request.call == .command([1], in: 7), .clientRequests,
      "The client has session 7, so it should request its command in it. It sends \(words(second?.request)).")
    guard let second else { return (client, first.request) }
    try require(
      second.request.number > first.request.number, .clientRequests,
      """
      A second request should have a higher number than the first. The numbers are \(first.request.number) and \
      \(second.request.number).
      """)
    return (client, second.request)
  }

  @Test("All tries of a call are the same request", .graded("§8, thesis §6.3"))
  func retries() {
    lab.inspect {
      var (client, first) = try openCall()
      var servers: Set<ServerID> = []
      for _ in 1...6 {
        guard let (again, server) = request(in: client.retryTimerFired()) else {
          throw Violation(.callsComplete, "There was no response in time. The client should retry; it does not.")
        }
        try require(again == first, .clientRequests, "A retry should be \(first); it is \(again).")
        servers.insert(server)
      }
      try require(
        servers.count == 3, .routes, "No server responds, so all 3 should be tried. Tried: \(servers.sorted()).")
      var other = self.client()
      let opening = request(in: other.call([1]))?.request
      let again = request(in: other.retryTimerFired())?.request
      try require(
        again == opening, .clientRequests,
        "The retry of a request for a session should be \(words(opening)); it is \(words(again)).")
    }
  }

  @Test("A second call begins when the first has ended", .graded("§8"))
  func order() {
    lab.inspect {
      var (client, first) = try openCall()
      let early = client.call([2])
      try require(early.isEmpty, .clientRequests, "While a call is open, the next one should wait; it begins.")
      var waiting = client
      let again = request(in: waiting.retryTimerFired())?.request
      try require(
        again == first, .clientRequests,
        "A call is open, and another one waits. The retry should be \(first). The client sends \(words(again)).")
      let effects = client.receive(response(first.number, .done([9])), from: 1)
      try require(
        outcome(in: effects) == .done([9]), .clientRequests,
        "The call is done with result 9, and that should be reported. Reported: \(words(outcome(in: effects))).")
      let second = request(in: effects)?.request
      try require(
        second?.call == .command([2], in: 7) && (second?.number ?? 0) > first.number, .clientRequests,
        """
        The next call should be sent in session 7, under a number above \(first.number). The client sends \
        \(words(second)).
        """)
      let late = client.receive(response(first.number, .done([9])), from: 1)
      try require(
        outcome(in: late) == nil, .clientRequests,
        "A second response to the first call should be ignored. Reported: \(words(outcome(in: late))).")
      let idle = client.receive(response(second?.number ?? 0, .done([])), from: 1)
      try require(
        idle.contains(.disarmRetry), .clientRequests,
        "No call is open, so the client should stop its retry timer; it does not.")
    }
  }

  @Test("A call is sent to the server that has answered the call before", .graded("thesis §6.2"))
  func sameServer() {
    lab.inspect {
      var (client, first) = try openCall()
      let second = request(in: client.retryTimerFired())?.server ?? 1
      _ = client.receive(response(first.number, .done([])), from: second)
      let next = request(in: client.call([2]))?.server
      try require(
        next == second, .routes,
        """
        S1 did not respond, and \(second) has executed the command, so it leads, and should be sent the next call. \
        \(next?.description ?? "No server") is.
        """)
    }
  }

  /// Each server that the client asks redirects it to the one that `hints` names. Returns the servers that are asked
  /// until the client waits for its timer.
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

  @Test("In a round every server is asked once, however many others name it", .graded("thesis §6.2"))
  func rounds() {
    lab.inspect {
      var client = client()
      var effects = client.call([1])
      for number in 1...3 {
        let asked = round(of: &client, beginning: effects, [1: 3, 3: 1, 2: 2])
        try require(
          asked.sorted() == [1, 2, 3], .routes,
          """
          S1 names S3, S3 names S1, and S2 names itself. In round \(number) each of them should be asked once; these \
          are: \(asked).
          """)
        effects = client.retryTimerFired()
      }
      var (other, first) = try openCall()
      _ = other.receive(response(first.number, .redirected(to: 2)), from: 1)
      _ = other.receive(response(first.number, .done([])), from: 2)
      let asked = round(of: &other, beginning: other.call([2]))
      try require(
        asked.first == 2 && asked.sorted() == [1, 2, 3], .routes,
        """
        S2 led, and does not any more. It should be asked first, and then S1 and S3, without a pause. These are asked: \
        \(asked).
        """)
    }
  }

  @Test("A client waits for longer with each try, up to a limit", .graded("§8"))
  func backoff() {
    lab.inspect {
      let settings = ServiceSettings(
        retry: .milliseconds(100) ... .milliseconds(200), longestRetry: .milliseconds(700))
      var (client, first) = try openCall(settings)
      var ranges: [ClosedRange<Duration>] = []
      for _ in 1...5 { ranges += timeout(in: client.retryTimerFired()).map { [$0] } ?? [] }
      let expected: [ClosedRange<Duration>] = [
        .milliseconds(200) ... .milliseconds(400), .milliseconds(350) ... .milliseconds(700),
        .milliseconds(350) ... .milliseconds(700), .milliseconds(350) ... .milliseconds(700),
        .milliseconds(350) ... .milliseconds(700),
      ]
      try require(
        ranges == expected, .exponentialBackoff,
        "The client should wait for \(words(expected)). It waits for \(words(ranges)).")
      _ = client.call([2])
      let second = request(in: client.receive(response(first.number, .done([])), from: 1))?.request
      try require(
        second?.call == .command([2], in: 7), .clientRequests,
        "When the first call has ended, the next one should begin. The client sends \(words(second)).")
      let next = timeout(in: client.retryTimerFired())
      try require(
        next == expected[0], .exponentialBackoff,
        """
        The second try of a new call should wait for \(words([expected[0]])). It waits for \
        \(words(next.map { [$0] } ?? [])).
        """)
    }
  }

  @Test("A hint is followed at once, and a client does not run in circles", .graded("thesis §6.2"))
  func hints() {
    lab.inspect {
      var (client, first) = try openCall()
      let followed = request(in: client.receive(response(first.number, .redirected(to: 3)), from: 1))
      try require(
        followed?.server == 3 && followed?.request == first, .routes,
        "S1 names S3, so the client should send \(first) to S3 at once. It sends \(sent(followed)).")
      let double = client.receive(response(first.number, .redirected(to: 2)), from: 1)
      try require(
        request(in: double) == nil, .routes,
        "S3 was asked last, so S1's response should be ignored. The client sends \(sent(request(in: double))).")
      let last = request(in: client.receive(response(first.number, .redirected(to: nil)), from: 3))
      try require(
        last?.server == 2 && last?.request == first, .routes,
        "S1 and S3 were tried, so the client should send \(first) to S2 at once. It sends \(sent(last)).")
      let end = client.receive(response(first.number, .redirected(to: 1)), from: 2)
      try require(
        request(in: end) == nil, .routes,
        "All servers were tried, so the client should wait for its timer; it does not.")
      let next = request(in: client.retryTimerFired())?.request
      try require(
        next == first, .routes, "When the timer runs out, the client should send \(first). It sends \(words(next)).")
    }
  }

  @Test("A late response of one server does not count for another", .graded("thesis §6.2"))
  func lateResponses() {
    lab.inspect {
      var (client, first) = try openCall()
      let second = request(in: client.retryTimerFired())?.server
      _ = client.receive(response(first.number, .busy), from: 1)
      let third = request(in: client.retryTimerFired())?.server
      let circle = client.receive(response(first.number, .redirected(to: second)), from: third ?? 1)
      try require(
        request(in: circle) == nil, .routes,
        """
        S1 and S2 did not respond in time, and S3 names S2. All servers were tried, so the client should wait for its \
        timer; it sends \(words(request(in: circle)?.request)).
        """)
    }
  }

  @Test("An outcome that is not known is reported as unknown, and the call is not made again", .graded("§8"))
  func unknown() {
    lab.inspect {
      var (client, first) = try openCall(ServiceSettings(attempts: 3))
      _ = client.retryTimerFired()
      _ = client.retryTimerFired()
      let effects = client.retryTimerFired()
      try require(
        outcome(in: effects) == .unknown, .clientRequests,
        "After three tries without a response the outcome should be unknown. Reported: \(words(outcome(in: effects))).")
      try require(
        request(in: effects) == nil, .clientRequests,
        "The outcome is reported as unknown, so the call should not be made again. It is.")
      let late = client.receive(response(first.number, .done([1])), from: 1)
      try require(
        outcome(in: late) == nil, .clientRequests,
        "A call was given up, so a late response should be ignored. Reported: \(words(outcome(in: late))).")

      let (opened, request) = try openCall()
      var other = opened
      _ = other.call([5])
      let expired = other.receive(response(request.number, .expired), from: 1)
      try require(
        outcome(in: expired) == .unknown, .clientRequests,
        """
        The session has expired, and the command may have been executed in it: the outcome should be unknown. \
        Reported: \(words(outcome(in: expired))).
        """)
      let next = self.request(in: expired)?.request
      try require(
        next?.call == .open && (next?.number ?? 0) > request.number, .sessions,
        """
        The session has expired, so the next call should open another, under a new number. The client sends \
        \(words(next)).
        """, advice: Property.clientRequests.advice)
    }
  }

  @Test("A result that was not kept ends the call as unknown", .graded("lesson 6"))
  func resultNotKept() {
    lab.inspect {
      var (client, first) = try openCall()
      let effects = client.receive(response(first.number, .resultNotKept), from: 1)
      try require(
        outcome(in: effects) == .unknown, .clientRequests,
        """
        The command was executed, and its result is lost: the outcome should be unknown. Reported: \
        \(words(outcome(in: effects))).
        """)
      let next = request(in: client.call([2]))?.request
      try require(
        next?.call == .command([2], in: 7), .clientRequests,
        "The session still exists, so the next call should be sent in it. The client sends \(words(next)).")
    }
  }

  @Test("A command that was never sent was not executed", .graded("§8"))
  func neverSent() {
    lab.inspect {
      var client = client(ServiceSettings(attempts: 1))
      _ = client.call([1])
      let outcome = outcome(in: client.retryTimerFired())
      guard case .refused? = outcome else {
        throw Violation(
          .clientRequests,
          "No session was opened, so the command was never sent: it should be refused. Reported: \(words(outcome)).")
      }
    }
  }

  @Test("A refusal is reported, and a busy server is asked again", .graded("lesson 6"))
  func refusals() {
    lab.inspect {
      var (client, first) = try openCall()
      let busy = client.receive(response(first.number, .busy), from: 1)
      try require(
        outcome(in: busy) == nil, .limits,
        "A busy server does not end the call. Reported: \(words(outcome(in: busy))).")
      try require(
        request(in: busy) == nil, .limits, "A busy server should not be asked again before the timer runs out; it is.")
      let again = request(in: client.retryTimerFired())
      try require(
        again?.request == first, .limits,
        "A server was busy, so the client should send \(first) again. It sends \(words(again?.request)).")
      try require(
        again?.server == 1, .routes,
        "S1 has responded that it is busy, so it leads, and should be asked again. \(again?.server ?? 1) is asked.")
      let refused = client.receive(response(first.number, .refused("too long")), from: 1)
      try require(
        outcome(in: refused) == .refused("too long"), .limits,
        "A refusal should be reported with its reason, \"too long\". Reported: \(words(outcome(in: refused))).")
    }
  }

  @Test("A client follows the cluster", .graded("§6"))
  func members() {
    lab.inspect {
      var newcomer = Client(of: [1])
      _ = newcomer.receive(response(request(in: newcomer.call([1]))?.request.number ?? 0, .opened(7)), from: 1)
      try require(
        newcomer.members == [1, 2, 3], .routes,
        """
        A client begins with S1. Servers that were started with {S1, S2, S3} have no configuration in their logs yet, \
        and name these members. The client should know them; it knows \(newcomer.members).
        """)
      var (client, call) = try openCall()
      let story: [(members: ServerSet, index: Index, expected: ServerSet)] = [
        ([1, 2, 3, 7], 8, [1, 2, 3, 7]), ([1, 2, 3], 4, [1, 2, 3, 7]), ([], 9, [1, 2, 3, 7]),
        ([4, 5, 6], 9, [4, 5, 6]),
      ]
      for (members, index, expected) in noted(story) {
        // Of a late response only the members count.
        _ = client.receive(Response(to: call.number - 1, .redirected(to: nil), members: members, asOf: index), from: 1)
        try require(
          client.members == expected, .routes,
          """
          A response names the members \(members), as of index \(index). The client should know \(expected); it knows \
          \(client.members).
          """)
      }
      let effects = client.receive(response(call.number, .redirected(to: nil)), from: 1)
      let servers = [request(in: effects)?.server] + (1...2).map { _ in request(in: client.retryTimerFired())?.server }
      try require(
        Set(servers) == [4, 5, 6], .routes,
        "The members are {S4, S5, S6}, so these should be tried. The client tries \(servers.compactMap { $0 }).")
    }
  }

  @Test("If no member responds, former members are tried", .graded("§6"))
  func formerMembers() {
    lab.inspect {
      var (client, call) = try openCall()
      for (members, index) in noted([([4, 5], 8), ([6], 9)] as [(ServerSet, Index)]) {
        _ = client.receive(Response(to: call.number - 1, .redirected(to: nil), members: members, asOf: index), from: 1)
      }
      let servers = (1...5).compactMap { _ in request(in: client.retryTimerFired())?.server }
      try require(
        servers.sorted() == [2, 3, 4, 5, 6], .routes,
        """
        The cluster was {S1, S2, S3}, then {S4, S5}, and is {S6} now. S1 does not respond, nor does any other server. \
        All of these should be tried; the client tries \(servers).
        """)
    }
  }
}
