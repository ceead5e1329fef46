import Checkers
import KeyValue
import LabSuite
import Vocabulary

/// Drives a client that has sent a command but never learns its result. The command may have been executed, so the
/// client must neither send it as a new request nor report a definite outcome.
struct PendingCall {
  /// What can happen to the client while it waits. The raw values appear in failure messages.
  enum Event: String, CaseIterable {
    case timeout = "a timeout"
    case redirect = "a redirect"
    case redirectWithoutHint = "a redirect that names no leader"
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
  private var attempts: [Attempt] = []
  /// The first request of each call. The last call is the pending one.
  private var calls: [Attempt] = []
  private var events: [Event] = []
  private var outcome: CallOutcome?

  /// Completes one call, to which the late responses refer, and starts the pending one.
  init(attempts maxAttempts: Int?) throws {
    client = SubmittedClient(of: [1, 2, 3], ServiceSettings(attempts: maxAttempts))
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

  /// Calls the same command as before, which must not be sent as a retry.
  private mutating func startCall() throws {
    let earlierCount = attempts.count
    outcome = nil
    record(client.call([1]))
    openRequestedSession()
    guard let first = attempts[earlierCount...].first(where: { $0.request.call != .open }) else {
      throw Violation(
        .progress(.clientRequests), "Expected the client to send the command of a new call, but it did not.")
    }
    try require(
      !calls.contains { $0.request == first.request }, .safety(.clientRequests),
      "Expected a new call to have a new number, but the client sent \(first.request.summary), as for an earlier call.")
    calls.append(first)
  }

  /// Grants a new session if the latest request asks for one.
  private mutating func openRequestedSession() {
    if attempts.last?.request.call == .open { respond(.opened(Index(UInt64(10 * attempts.count)))) }
  }

  /// Delivers an event, and checks the requests and the outcome that follow.
  private mutating func handle(_ event: Event) throws {
    let earlierCount = attempts.count
    events.append(event)
    switch event {
    case .timeout: record(client.retryTimerFired())
    case .redirect: respond(.redirected(to: ServerID(attempts[earlierCount - 1].server.number % 3 + 1)))
    case .redirectWithoutHint: respond(.redirected(to: nil))
    case .busy: respond(.busy)
    case .expiry: respond(.expired)
    case .resultNotKept: respond(.resultNotKept)
    case .lateSession: respond(.opened(999), to: attempts[0])
    case .lateResult: respond(.done([9]), to: calls[0])
    case .lateExpiry: respond(.expired, to: calls[0])
    }
    openRequestedSession()

    for (request, _) in attempts[earlierCount...] where request.call != .open {
      try require(
        request == calls[1].request, .safety(.clientRequests),
        "\(context) Expected any retry to be the same request, but the client sent \(request.summary).")
    }
    try require(
      outcome?.isConclusive != true, .safety(.clientRequests),
      "\(context) The command may or may not have run, but the client reported \"\(outcome ?? .unknown)\".")
  }

  /// The latest events, as the first sentence of a failure message.
  private var context: String {
    let latest = events.suffix(3).map(\.rawValue).joined(separator: ", then ")
    return "The client sent \(calls[1].request.summary), and got \(latest)."
  }

  /// Responds to a request, by default the latest one.
  private mutating func respond(_ answer: Response.Answer, to attempt: Attempt? = nil) {
    let (request, server) = attempt ?? attempts[attempts.count - 1]
    record(client.receive(Response(to: request.number, answer, members: [1, 2, 3], asOf: 1), from: server))
  }

  private mutating func record(_ effects: [ClientEffect]) {
    for effect in effects {
      if case .send(let request, let server) = effect { attempts.append((request, server)) }
      if case .report(let reported) = effect { outcome = reported }
    }
  }
}
