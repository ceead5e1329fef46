import Checkers
import KeyValue
import LabSuite
import Vocabulary

/// A client that has sent a command, which may have been executed. It never learns the result.
struct PendingCall {
  enum Event: CaseIterable {
    case timeout, redirect, redirectWithoutHint, busy, expiry, resultNotKept, lateSession, lateResult, lateExpiry
  }

  private var client: SubmittedClient
  /// The requests so far: one for a session, one for an earlier command, and the attempts at this command.
  private var sent: [(request: Request, server: ServerID)] = []
  private var events: [Event] = []
  private var outcome: CallOutcome?

  init(attempts: Int?) throws {
    client = SubmittedClient(of: [1, 2, 3], ServiceSettings(attempts: attempts))
    record(client.call([1]))
    for answer in [Response.Answer.opened(7), .done([9])] where !sent.isEmpty { respond(answer) }
    outcome = nil
    record(client.call([1]))
    try require(
      sent.count == 3 && sent[2].request.call == .command([1], in: 7), .convention(.clientRequests),
      "Expected the client to open one session and send two calls in it, but it sent \(sent.map(\.request)).")
    try require(
      sent[2].request.number != sent[1].request.number, .safety(.clientRequests),
      "Expected two calls with equal commands to have different numbers, but both were sent as \(sent[2].request).")
  }

  /// Checks every sequence of events, until the call ends.
  func tryEverySequence(ofLength length: Int) throws {
    guard length > 0, outcome == nil else { return }
    for event in Event.allCases {
      var call = self
      try call.handle(event)
      try call.tryEverySequence(ofLength: length - 1)
    }
  }

  /// Checks that a client without a limit on its attempts keeps trying.
  mutating func expectEndlessRetries() throws {
    for round in 1...2000 {
      for event in [Event.busy, .redirectWithoutHint, .timeout] { try handle(event) }
      try require(
        outcome == nil, .convention(.callsComplete),
        "The attempts are unlimited. Expected the client to keep retrying, but it gave up after \(round) timeouts.")
    }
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
    case .lateSession: respond(.opened(8), to: 0)
    case .lateResult: respond(.done([9]), to: 1)
    case .lateExpiry: respond(.expired, to: 1)
    }
    if sent.last?.request.call == .open { respond(.opened(9)) }
    for (request, _) in sent[count...] where request.call != .open {
      try require(
        request == sent[2].request, .safety(.clientRequests),
        "\(story) Expected any retry to be the same request, but the client sent \(request).")
    }
    try require(
      outcome?.isConclusive != true, .safety(.clientRequests),
      "\(story) The command may or may not have run, but the client reported \"\(outcome ?? .unknown)\".")
  }

  private var story: String {
    "The client sent \(sent[2].request). Its latest events were: \(events.suffix(3).map { "\($0)" }.joined(separator: ", "))."
  }

  /// Responds to a request, by default the latest one.
  private mutating func respond(_ answer: Response.Answer, to offset: Int? = nil) {
    let (request, server) = sent[offset ?? sent.count - 1]
    record(client.receive(Response(to: request.number, answer, members: [1, 2, 3], asOf: 1), from: server))
  }

  private mutating func record(_ effects: [ClientEffect]) {
    for effect in effects {
      if case .send(let request, let server) = effect { sent.append((request, server)) }
      if case .report(let reported) = effect { outcome = reported }
    }
  }
}
