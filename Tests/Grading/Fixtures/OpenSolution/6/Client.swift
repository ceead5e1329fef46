import Vocabulary

/// Lab 6's client.
public struct Client: ServiceClient {
  /// The latest known members.
  public private(set) var members: ServerSet
  let settings: ServiceSettings
  var membersIndex = Index.zero, known: ServerSet, tried = ServerSet()
  var leader: ServerID?, contacted: ServerID?, wasBusy = false, isPausing = false
  var queue: [[UInt8]] = [], session: Index?, number: UInt64 = 0, request: Request?
  var attempts = 0, timeout: ClosedRange<Duration>

  /// Creates a client.
  public init(of servers: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {
    (members, known, self.settings, timeout) = (servers, servers, settings, settings.retry)
  }

  /// Starts or queues a call.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] {
    queue.append(command)
    return request == nil ? start() : []
  }

  mutating func start() -> [ClientEffect] {
    (request, isPausing) = (nil, false)
    guard let command = queue.first else { return [.disarmRetry] }
    number += 1
    request = Request(number: number, session.map { .command(command, in: $0) } ?? .open)
    (attempts, timeout, tried) = (0, settings.retry, [])
    return [.armRetry(timeout)] + attempt()
  }

  var maxAttempts: Int { alt("neverGivesUp") ? .max : settings.attempts ?? .max }
  var untried: ServerID? {
    for set in [members, known] {
      let left = Array(set.subtracting(tried))
      if let server = left.first(where: { $0.number > contacted?.number ?? 0 }) ?? left.first { return server }
    }
    return nil
  }

  mutating func attempt() -> [ClientEffect] {
    guard attempts < maxAttempts, let server = leader ?? untried else { return [] }
    attempts += 1
    tried.insert(server)
    (contacted, wasBusy) = (server, false)
    return [.send(request.required, to: server)]
  }

  mutating func end(_ outcome: CallOutcome) -> [ClientEffect] {
    queue.removeFirst()
    if alt("forgetsLeader") { leader = nil }
    return [.report(outcome)] + start()
  }

  /// Handles a server's response.
  public mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] {
    if !response.members.isEmpty, response.membersIndex >= membersIndex {
      (members, membersIndex) = (response.members, response.membersIndex)
      known.formUnion(members)
    }
    guard let request, response.number == request.number else { return [] }
    switch response.answer {
    case .redirected(let hint):
      guard server == contacted else { return [] }
      if bug("redirectMeansRefused"), attempts == settings.attempts { return end(.refused("no leader")) }
      leader = hint.flatMap { tried.contains($0) ? nil : $0 }
      return attempt()
    case .busy where alt("busyMovesOn") && server == contacted:
      leader = nil
      return attempt()
    case .busy:
      if server == contacted {
        (leader, wasBusy) = (server, true)
        if bug("busyRenumbers") {
          number += 1
          self.request = Request(number: number, request.call)
        }
      }
      return []
    case .opened(let id):
      (leader, session) = (server, id)
      return start()
    case .expired:
      (leader, session) = (server, nil)
      if bug("numbersPerSession") { number = 0 }
      return bug("expiredFirstTryRetries") && attempts == 1 ? start() : end(.unknown)
    case .done(let result):
      leader = server
      return end(.done(result))
    case .resultNotKept:
      leader = server
      return end(.unknown)
    case .refused(let reason):
      leader = server
      return end(.refused(alt("dropsReason") ? "refused" : reason))
    }
  }

  /// Retries the current request.
  public mutating func retryTimerFired() -> [ClientEffect] {
    guard let request else { return [] }
    if alt("pausesBeforeRetry") { isPausing.toggle() }
    if isPausing { return [.armRetry(.milliseconds(50) ... .milliseconds(50))] }
    if !wasBusy { leader = nil }
    if attempts >= maxAttempts { return end(request.call == .open ? .refused("no session") : .unknown) }
    let upper = min(timeout.upperBound * 2, settings.maxRetryTimeout)
    if !alt("fixedTimeout") { timeout = min(timeout.lowerBound * 2, settings.maxRetryTimeout / 2)...upper }
    if untried == nil { tried = [] }
    return [.armRetry(timeout)] + attempt()
  }
}
