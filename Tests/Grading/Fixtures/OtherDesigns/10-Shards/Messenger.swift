import KeyValue
import ShardProtocol
import Vocabulary

/// Delivers one `ShardRequest` at a time to a group's leader, and gives up if the group stays silent.
///
/// Request numbers increase across all groups, so the number alone matches a response to its request. Every
/// `ShardRequest` is safe to repeat, so a lost session or result only makes the messenger ask again.
struct Messenger: Hashable, Sendable {
  /// What an event leads to.
  enum Progress {
    /// No exchange has ended, and the host must perform these effects.
    case waiting([ClientEffect])
    /// The exchange is over. Without a reply, the request may have been executed, or may still be.
    case ended(ShardReply?)
  }

  /// What is known about one group.
  private struct Link: Hashable, Sendable {
    var routes: RouteTable
    var session: Request.Session?
    /// The server that was contacted last.
    var asked: ServerID?
  }

  /// The delivery of one request.
  private struct Exchange: Hashable, Sendable {
    let command: [UInt8]
    let group: ShardGroup
    var timeout: ClosedRange<Duration>
    /// The time that is left. Each expiry of the timer counts as the upper bound of its range.
    var patience: Duration
    var hasLostSession = false
  }

  private var links: [ShardGroup: Link] = [:]
  private var exchange: Exchange?
  private var number: UInt64 = 0
  private let settings: ServiceSettings

  init(_ settings: ServiceSettings) { self.settings = settings }

  /// Whether an exchange is in progress. If so, the timer belongs to the messenger.
  var isBusy: Bool { exchange != nil }

  /// Returns the servers that a group started with, and those that it has last reported.
  func servers(of group: ShardGroup) -> ServerSet { group.servers.union(self[group].routes.members) }

  /// Starts an exchange.
  mutating func send(_ request: ShardRequest, to group: ShardGroup, patience: Duration) -> [ClientEffect] {
    exchange = Exchange(command: request.bytes, group: group, timeout: settings.retry, patience: patience)
    number += 1
    return attempt()
  }

  mutating func receive(_ response: Response, from server: ServerID) -> Progress {
    guard let current = exchange, response.number == number else { return .waiting([]) }
    let group = current.group
    self[group].routes.update(members: response.members, asOf: response.membersIndex)
    switch response.answer {
    case .done(let bytes):
      self[group].routes.foundLeader(server)
      return end(ShardReply(bytes: bytes))
    case .refused: return end(.rejected)
    case .busy: return .waiting([])
    case .redirected(let hint):
      guard server == self[group].asked, self[group].routes.redirected(by: server, to: hint) else {
        return .waiting([])
      }
      return .waiting(attempt())
    case .opened(let session): self[group].session = session
    case .expired:
      self[group].session = nil
      exchange?.hasLostSession = true
    case .resultNotKept: break
    }
    // The leader has answered, but without a reply, so a new request follows.
    self[group].routes.foundLeader(server)
    number += 1
    // Clients that keep evicting each other's sessions wait for their timers, which breaks the lockstep.
    return .waiting(response.answer == .expired && current.hasLostSession ? [] : attempt())
  }

  /// Tries the next server with a doubled timeout, or gives up.
  mutating func timerFired() -> Progress {
    guard var current = exchange else { return .waiting([]) }
    if let asked = self[current.group].asked { self[current.group].routes.timedOut(asked) }
    current.patience -= current.timeout.upperBound
    guard current.patience > .zero else { return end(nil) }
    let longest = settings.maxRetryTimeout
    current.timeout = min(current.timeout.lowerBound * 2, longest / 2)...min(current.timeout.upperBound * 2, longest)
    exchange = current
    return .waiting(attempt())
  }

  private subscript(group: ShardGroup) -> Link {
    get { links[group] ?? Link(routes: RouteTable(group.servers)) }
    set { links[group] = newValue }
  }

  /// Sends the current request, or asks for a session if the group has none.
  private mutating func attempt() -> [ClientEffect] {
    guard let exchange else { return [] }
    var link = self[exchange.group]
    link.asked = link.routes.nextServer(after: link.asked)
    self[exchange.group] = link
    guard let server = link.asked else { return [.armRetry(exchange.timeout)] }
    let request = Request(number: number, link.session.map { .command(exchange.command, in: $0) } ?? .open)
    return [.armRetry(exchange.timeout), .send(request, to: server)]
  }

  private mutating func end(_ reply: ShardReply?) -> Progress {
    exchange = nil
    return .ended(reply)
  }
}
