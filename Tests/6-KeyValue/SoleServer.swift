import Checkers
import KeyValue
import Vocabulary

/// A cluster of one without a network. It commits a request in the event that delivers it.
struct SoleServer<Server: Service> {
  private(set) var service: Server
  private let limits: SessionLimits
  private var lastNumber: UInt64 = 0

  init(_ limits: SessionLimits = SessionLimits(), from state: PersistentState = PersistentState()) throws {
    self.limits = limits
    let settings = Settings(service: ServiceSettings(sessions: limits))
    service = try Server.boot(1, in: Configuration(voters: [1]), settings: settings, from: DiskImage(savedState: state))
      .0
    if !service.status.isLeader { _ = service.timerFired(.election) }
  }

  /// Returns the answer to a request. A design may wait for the next heartbeat.
  mutating func answer(to request: Request) -> Response.Answer? {
    let response = service.receive(request, from: 1).responses.first ?? service.timerFired(.heartbeat).responses.first
    return response?.response.answer
  }

  mutating func result(of request: Request) throws -> [UInt8] {
    let answer = answer(to: request)
    if case .done(let result)? = answer { return result }
    throw Violation(
      .progress(.callsComplete), "Expected the only server to execute \(request.inWords), but got \(words(answer)).")
  }

  mutating func openSession() throws -> Request.Session {
    lastNumber += 1
    let answer = answer(to: Request(number: lastNumber, .open))
    if case .opened(let session)? = answer { return session }
    throw Violation(
      .progress(.sessions), "Expected the only server to open a session, but got \(words(answer)).",
      advice: openingAdvice)
  }

  /// Returns a request with a new number.
  mutating func request(_ command: StoreCommand, in session: Request.Session) -> Request {
    lastNumber += 1
    return Request(number: lastNumber, .command(command.bytes, in: session))
  }

  mutating func wait(heartbeats: Int) {
    for _ in 0..<heartbeats { _ = service.timerFired(.heartbeat) }
  }

  mutating func restart(with limits: SessionLimits) throws {
    service = try SoleServer(limits, from: service.persistent).service
  }

  mutating func restartFromSnapshot() throws {
    if let (last, data) = service.stateMachineSnapshot { _ = service.compact(through: last, data) }
    try restart(with: limits)
  }

  /// Executes a command, lets another session overwrite its key, and retries it before and after a restart.
  mutating func expectOneExecution(
    of command: StoreCommand, on stored: [UInt8]?, in session: Request.Session, observedIn other: Request.Session
  ) throws {
    if let stored { _ = try result(of: request(.put("a", stored), in: other)) }
    let (first, get) = (request(command, in: session), StoreCommand.get("a"))
    let original = try result(of: first)
    _ = try result(of: request(.put("a", [0]), in: other))
    let before = try result(of: request(get, in: other))
    for restarts in [false, true] {
      if restarts { try restartFromSnapshot() }
      let (answer, after) = (answer(to: first), try result(of: request(get, in: other)))
      let story = """
        \(words(command)) returned \(words(.done(original))), with a limit of \(limits.resultSize) bytes on cached \
        results. It was retried\(restarts ? " after a restart from a snapshot" : "")
        """
      try require(
        after == before, .safety(.exactlyOnce),
        "\(story). Expected the key to keep \(words(.done(before))), but it has \(words(.done(after))).")
      // A get may safely run again, because its client is still waiting.
      try require(
        answer?.isConclusive != true || answer == .done(original) || command == get && answer == .done(after),
        .safety(.exactlyOnce), "\(story). Expected the same result or none, but got \(words(answer)).")
    }
  }
}
