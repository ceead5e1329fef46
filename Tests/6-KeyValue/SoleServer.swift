import Checkers
import KeyValue
import Vocabulary

/// A single-server cluster without a network. It commits a request in the event that delivers it.
struct SoleServer<Server: Service> {
  private(set) var service: Server
  private let limits: SessionLimits
  private var lastNumber: UInt64 = 0

  init(_ limits: SessionLimits = SessionLimits(), from state: PersistentState = PersistentState()) throws {
    self.limits = limits
    let settings = Settings(service: ServiceSettings(sessions: limits))
    let disk = DiskImage(savedState: state)
    (service, _) = try Server.boot(1, in: Configuration(voters: [1]), settings: settings, from: disk)
    if !service.status.isLeader { _ = service.timerFired(.election) }
  }

  /// Returns the answer to a request. Some designs respond only at the next heartbeat, so that is fired if needed.
  mutating func answer(to request: Request) -> Response.Answer? {
    let response = service.receive(request, from: 1).responses.first ?? service.timerFired(.heartbeat).responses.first
    return response?.response.answer
  }

  /// Returns the result of a request that must be executed.
  mutating func result(of request: Request) throws -> [UInt8] {
    let answer = answer(to: request)
    if case .done(let result)? = answer { return result }
    throw Violation(
      .progress(.callsComplete), "Expected the only server to execute \(request.summary), but got \(describe(answer)).")
  }

  mutating func openSession() throws -> Request.Session {
    lastNumber += 1
    let answer = answer(to: Request(number: lastNumber, .open))
    if case .opened(let session)? = answer { return session }
    throw Violation(
      .progress(.sessions), "Expected the only server to open a session, but got \(describe(answer)).",
      advice: openingAdvice)
  }

  /// Returns a request with a new number.
  mutating func request(_ command: StoreCommand, in session: Request.Session) -> Request {
    lastNumber += 1
    return Request(number: lastNumber, .command(command.bytes, in: session))
  }

  /// Advances the log time by firing the heartbeat timer.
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
    of command: StoreCommand, on stored: [UInt8]?, in session: Request.Session, observedIn otherSession: Request.Session
  ) throws {
    if let stored { _ = try result(of: request(.put("a", stored), in: otherSession)) }
    let firstRequest = request(command, in: session)
    let get = StoreCommand.get("a")
    let originalResult = try result(of: firstRequest)
    _ = try result(of: request(.put("a", [0]), in: otherSession))
    let valueBeforeRetry = try result(of: request(get, in: otherSession))

    for restarts in [false, true] {
      if restarts { try restartFromSnapshot() }
      let answer = answer(to: firstRequest)
      let valueAfterRetry = try result(of: request(get, in: otherSession))
      let context = """
        \(describe(command)) returned \(describe(.done(originalResult))), with a limit of \(limits.resultSize) bytes \
        on cached results. It was retried\(restarts ? " after a restart from a snapshot" : "")
        """
      try require(
        valueAfterRetry == valueBeforeRetry, .safety(.exactlyOnce),
        """
        \(context). Expected the key to keep \(describe(.done(valueBeforeRetry))), but it has \
        \(describe(.done(valueAfterRetry))).
        """)
      // A get may safely run again, because its client is still waiting.
      let isRepeatedGet = command == get && answer == .done(valueAfterRetry)
      try require(
        answer?.isConclusive != true || answer == .done(originalResult) || isRepeatedGet,
        .safety(.exactlyOnce), "\(context). Expected the same result or none, but got \(describe(answer)).")
    }
  }
}
