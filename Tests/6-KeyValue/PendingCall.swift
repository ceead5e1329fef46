import Checkers
import KeyValue
import LabSuite
import Vocabulary

/// A client that has sent a command, which may have been executed. It never learns the result.
struct PendingCall {
  enum Event: String, CaseIterable {
    case timeout = "a timeout"
    case redirect = "a redirect"
    case redirectWithoutHint = "a redirect without a hint"
    case busy = "\"busy\""
    case expiry = "\"expired\""
    case resultNotKept = "\"result not kept\""
    case lateSession = "a second session for an earlier request"
    case lateResult = "an earlier call's result"
    case lateExpiry = "\"expired\" for an earlier call"
  }

  private typealias Attempt = (request: Request, server: ServerID)

  private var client: SubmittedClient
  /// Every request so far, beginning with one for a session.
  private var sent: [Attempt] = []
  /// The first request of each call. The last call is the pending one.
  private var calls: [Attempt] = []
  private var events: [Event] = []
  private var outcome: CallOutcome?

  init(attempts: Int?) throws {
    client = SubmittedClient(of: [1, 2, 3], ServiceSettings(attempts: attempts))
    try startCall()
    respond(.done([9]))
    try startCall()
  }

  /// Checks every sequence of events until the call ends, and then the start of the next call.
  func tryEverySequence(ofLength length: Int) throws {
    guard length > 0 else { return }
    for event in Event.allCases {
      var call = self
      try ignoringUnlessUnsafe {
        try call.handle(event)
        if call.outcome == nil { try call.tryEverySequence(ofLength: length - 1) } else { try call.startCall() }
      }
    }
  }

  /// Checks that a client without a limit on its attempts keeps trying.
  mutating func expectEndlessRetries() throws {
    for round in 1...2000 {
      for event in [Event.busy, .redirectWithoutHint, .timeout] { try handle(event) }
      try require(
        outcome == nil, .convention(.callsComplete),
        """
        The attempts are unlimited. Expected the client to keep retrying, but it gave up in round \
        \(round) of "busy", a redirect and a timeout.
        """, advice: "When `attempts` is nil, none of these events ends a call.")
    }
  }

  /// Calls the same command as before, which must not look like a retry.
  private mutating func startCall() throws {
    let count = sent.count
    outcome = nil
    record(client.call([1]))
    openRequestedSession()
    guard let first = sent[count...].first(where: { $0.request.call != .open }) else {
      throw Violation(
        .progress(.clientRequests), "Expected the client to send the command of a new call, but it did not.")
    }
    try require(
      !calls.contains { $0.request == first.request }, .safety(.clientRequests),
      "Expected a new call to have a new number, but the client sent \(first.request.inWords), as for an earlier call.")
    calls.append(first)
  }

  private mutating func openRequestedSession() {
    if sent.last?.request.call == .open { respond(.opened(Index(UInt64(10 * sent.count)))) }
  }

  private mutating func handle(_ event: Event) throws {
    let count = sent.count
    events.append(event)
    switch event {
    case .timeout: record(client.retryTimerFired())
    case .redirect: respond(.redirected(to: ServerID(sent[count - 1].server.number % 3 + 1)))
    case .redirectWithoutHint: respond(.redirected(to: nil))
    case .busy: respond(.busy)
    case .expiry: respond(.expired)
    case .resultNotKept: respond(.resultNotKept)
    case .lateSession: respond(.opened(999), to: sent[0])
    case .lateResult: respond(.done([9]), to: calls[0])
    case .lateExpiry: respond(.expired, to: calls[0])
    }
    openRequestedSession()
    for (request, _) in sent[count...] where request.call != .open {
      try require(
        request == calls[1].request, .safety(.clientRequests),
        "\(story) Expected any retry to be the same request, but the client sent \(request.inWords).")
    }
    try require(
      outcome?.isConclusive != true, .safety(.clientRequests),
      "\(story) The command may or may not have run, but the client reported \"\(outcome ?? .unknown)\".")
  }

  private var story: String {
    let latest = events.suffix(3).map(\.rawValue).joined(separator: ", then ")
    return "The client sent \(calls[1].request.inWords), and got \(latest)."
  }

  /// Responds to a request, by default the latest one.
  private mutating func respond(_ answer: Response.Answer, to attempt: Attempt? = nil) {
    let (request, server) = attempt ?? sent[sent.count - 1]
    record(client.receive(Response(to: request.number, answer, members: [1, 2, 3], asOf: 1), from: server))
  }

  private mutating func record(_ effects: [ClientEffect]) {
    for effect in effects {
      if case .send(let request, let server) = effect { sent.append((request, server)) }
      if case .report(let reported) = effect { outcome = reported }
    }
  }
}
