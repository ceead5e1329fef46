import Vocabulary

/// A server that stores what another one sends it, and passes it on along a topology.
///
/// The first server decides alone what the log holds. An entry is committed when every server holds it: the servers at
/// the ends of the topology acknowledge it to the first one. There are no elections and no repairs, so a server that
/// fails stops everything. It is here to be compared with Raft, on links that lose nothing and keep the order.
public struct RelayServer<Shape: Topology>: ReplicatedLog {
  private let id: ServerID
  private let servers: ServerSet
  private var log: [Entry] = []
  private var commitIndex = Index.zero
  /// The highest index that each leaf of the topology has acknowledged to the first server.
  private var matchIndex: [ServerID: Index] = [:]

  private static var first: ServerID { 1 }
  private static var term: Term { 1 }

  private var last: LogPosition {
    log.isEmpty ? .origin : LogPosition(term: Self.term, index: Index(UInt64(log.count)))
  }

  private var successors: ServerSet { Shape.successors(of: id, among: servers) }

  /// Starts a server with an empty log.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (RelayServer, [Effect]) {
    (RelayServer(id: id, servers: configuration.voters), [])
  }

  private init(id: ServerID, servers: ServerSet) {
    self.id = id
    self.servers = servers
  }

  /// Appends a command to the log of the first server.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    guard id == Self.first else { return (.refused(leader: Self.first), []) }
    let entry = Entry(term: Self.term, .command(command))
    let request = AppendEntries(term: Self.term, previous: last, entries: [entry], commitIndex: commitIndex)
    var effects = Effects()
    store(request, into: &effects)
    return (.accepted(at: last), effects.list)
  }

  /// Stores entries and passes them on, or notes that they were stored.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    var effects = Effects()
    switch message {
    case .appendEntries(let request) where request.previous == last: store(request, into: &effects)
    case .appendEntriesReply(let reply): commit(reply, of: sender, into: &effects)
    default: break
    }
    return effects.list
  }

  private mutating func store(_ request: AppendEntries, into effects: inout Effects) {
    log += request.entries
    for successor in successors { effects.send(.appendEntries(request), to: successor) }
    if successors.isEmpty {
      effects.send(.appendEntriesReply(request.reply(.matched(through: last.index), in: Self.term)), to: Self.first)
    }
  }

  private mutating func commit(_ reply: AppendEntries.Reply, of sender: ServerID, into effects: inout Effects) {
    guard case .matched(let index) = reply.outcome else { return }
    matchIndex[sender] = index
    let leaves = servers.filter { Shape.successors(of: $0, among: servers).isEmpty }
    let common = leaves.map { matchIndex[$0] ?? .zero }.min() ?? .zero
    while commitIndex < common {
      commitIndex = commitIndex.next
      effects.append(.apply(log[commitIndex.intValue - 1], at: commitIndex))
    }
  }

  /// There are no timers.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// The log.
  public var persistent: PersistentState { PersistentState(term: Self.term, entries: log) }

  /// The first server leads.
  public var status: Status {
    Status(
      term: Self.term, vote: nil, role: id == Self.first ? .leader : .follower(of: Self.first), last: last,
      commitIndex: commitIndex, followers: [])
  }
}
