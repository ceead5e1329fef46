import Vocabulary

/// A client that remembers which servers redirected or did not answer its latest request.
public struct Client: ServiceClient {
  /// The members of the cluster.
  public private(set) var members: ServerSet
  private var membersIndex = Index.zero
  private var known: ServerSet
  private var failedServers: ServerSet = []
  private var leader: ServerID?

  private var commands: [[UInt8]] = []
  private var session: Request.Session?
  private var number: UInt64 = 0
  private var attempts = 0
  private var timeout: ClosedRange<Duration>
  private var target: ServerID?
  private var hasResponded = false
  private let settings: ServiceSettings

  /// A client of these servers.
  public init(of servers: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {
    (members, known, timeout) = (servers, servers, settings.retry)
    self.settings = settings
  }

  /// Calls the service, or queues the call behind earlier ones.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] {
    commands.append(command)
    return commands.count == 1 ? begin() : []
  }

  /// Handles a response: first what it says about the cluster, then what it says about the request.
  public mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] {
    if response.membersIndex >= membersIndex, !response.members.isEmpty {
      (members, membersIndex) = (response.members, response.membersIndex)
      known.formUnion(members)
    }
    guard response.number == number, !commands.isEmpty else { return [] }
    hasResponded = hasResponded || server == target
    switch response.answer {
    case .busy: return []
    case .redirected(let hint): return server == target ? follow(hint, of: server) : []
    default: (leader, failedServers) = (server, [])
    }
    switch response.answer {
    case .opened(let session):
      self.session = session
      return begin()
    case .done(let result): return end(.done(result))
    case .refused(let reason): return end(.refused(reason))
    case .expired: session = nil
    default: break
    }
    return end(.unknown)
  }

  /// Asks the next server, and gives each more time than the one before.
  public mutating func retryTimerFired() -> [ClientEffect] {
    if let target, !hasResponded {
      failedServers.insert(target)
      leader = nil
    }
    let maxTimeout = settings.maxRetryTimeout
    timeout = min(timeout.lowerBound * 2, maxTimeout / 2)...min(timeout.upperBound * 2, maxTimeout)
    return send()
  }

  private mutating func follow(_ hint: ServerID?, of server: ServerID) -> [ClientEffect] {
    failedServers.insert(server)
    leader = hint.flatMap { failedServers.contains($0) ? nil : $0 }
    if let leader { known.insert(leader) }
    return known.isSubset(of: failedServers) ? [] : send()
  }

  private mutating func begin() -> [ClientEffect] {
    guard !commands.isEmpty else { return [.disarmRetry] }
    (number, attempts, timeout) = (number + 1, 0, settings.retry)
    return send()
  }

  private mutating func end(_ outcome: CallOutcome) -> [ClientEffect] {
    commands.removeFirst()
    return [.report(outcome)] + begin()
  }

  private mutating func send() -> [ClientEffect] {
    if let maxAttempts = settings.attempts, attempts >= maxAttempts {
      return end(session == nil ? .refused("no server has opened a session") : .unknown)
    }
    attempts += 1
    if known.isSubset(of: failedServers) { failedServers = [] }
    let fallback = members.subtracting(failedServers).min() ?? known.subtracting(failedServers).min()
    (target, hasResponded) = (leader ?? fallback, false)
    guard let target else { return [.armRetry(timeout)] }
    let call = session.map { Request.Call.command(commands[0], in: $0) } ?? .open
    return [.armRetry(timeout), .send(Request(number: number, call), to: target)]
  }
}
