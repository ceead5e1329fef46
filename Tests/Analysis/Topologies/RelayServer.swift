import Vocabulary

/// A server that stores entries and forwards them along a topology.
///
/// S1 is the permanent leader. An entry is committed once every server stores it, which the topology's leaves
/// acknowledge to S1. There are no elections or retransmissions, so any failure stops all progress. The server exists
/// only for comparison with Raft, on reliable links that preserve order.
public struct RelayServer<Shape: Topology>: ReplicatedLog {
  private let id: ServerID
  private let servers: ServerSet
  private var log: [Entry] = []
  private var commitIndex = Index.zero
  /// The highest index that each leaf of the topology has acknowledged to the leader.
  private var matchIndex: [ServerID: Index] = [:]

  private static var leader: ServerID { 1 }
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

  /// Appends a command to the leader's log.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    guard id == Self.leader else { return (.refused(leader: Self.leader), []) }
    let entry = Entry(term: Self.term, .command(command))
    let request = AppendEntries(term: Self.term, previous: last, entries: [entry], commitIndex: commitIndex)
    var effects = Effects()
    store(request, into: &effects)
    return (.accepted(at: last), effects.list)
  }

  /// Stores and forwards entries, or records an acknowledgement.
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
      effects.send(.appendEntriesReply(request.reply(.matched(through: last.index), in: Self.term)), to: Self.leader)
    }
  }

  private mutating func commit(_ reply: AppendEntries.Reply, of sender: ServerID, into effects: inout Effects) {
    guard case .matched(let index) = reply.outcome else { return }
    matchIndex[sender] = index
    let leaves = servers.filter { Shape.successors(of: $0, among: servers).isEmpty }
    let storedEverywhere = leaves.map { matchIndex[$0] ?? .zero }.min() ?? .zero
    while commitIndex < storedEverywhere {
      commitIndex = commitIndex.next
      effects.append(.apply(log[commitIndex.intValue - 1], at: commitIndex))
    }
  }

  /// There are no timers.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// The persistent state, which is just the log.
  public var persistent: PersistentState { PersistentState(term: Self.term, entries: log) }

  /// The status, in which S1 is always the leader.
  public var status: Status {
    Status(
      term: Self.term, vote: nil, role: id == Self.leader ? .leader : .follower(of: Self.leader), last: last,
      commitIndex: commitIndex, followers: [])
  }
}
