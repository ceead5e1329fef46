import Vocabulary

/// The chain of HDFS's write pipeline. Each server waits for the next one, so a write needs all servers.
typealias PipelinedChain = PipelinedServer<Chain>

/// The tree model in the documentation of the Raft library braft: a primary that sends to all secondaries. A write
/// needs a majority that includes the primary.
typealias MajorityTree = PipelinedServer<FanOut>

/// A server that syncs a record while its successors do, and passes acknowledgements back toward S1.
///
/// A server acknowledges a record once it is stored by a majority of the group that consists of the server and its
/// successors, including the server itself. S1 orders the writes and responds to the writers. Only S1 knows which
/// writes have completed, so readers ask S1.
struct PipelinedServer<Shape: Topology>: ReplicationModel {
  private let predecessor: ServerID?
  private let successors: ServerSet
  private(set) var log = RecordLog()
  /// The highest index that each successor has acknowledged.
  private var matchIndex: [ServerID: Index] = [:]
  /// The highest index that this server has acknowledged.
  private var acknowledged = Index.zero

  static func writer(among servers: ServerSet) -> QuorumClient { QuorumClient(asking: [1]) }

  static func reader(among servers: ServerSet) -> QuorumClient { QuorumClient(asking: [1]) }

  init(id: ServerID, among servers: ServerSet) {
    predecessor = servers.first { Shape.successors(of: $0, among: servers).contains(id) }
    successors = Shape.successors(of: id, among: servers)
  }

  var readableData: [UInt8] { log.data(through: acknowledged) }

  mutating func write(_ record: Record) -> [Effect] { store(record, at: log.lastIndex.next) }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    switch message {
    case .appendEntries(let request):
      guard let record = Record(request) else { return [] }
      return store(record, at: request.lastIndex)
    case .appendEntriesReply(let reply):
      guard case .matched(let index) = reply.outcome else { return [] }
      matchIndex[sender] = max(index, matchIndex[sender] ?? .zero)
      return acknowledge()
    default: return []
    }
  }

  private mutating func store(_ record: Record, at index: Index) -> [Effect] {
    let added = log.insert(record, at: index)
    guard !added.isEmpty else { return [] }
    // Forwarding first lets the syncs overlap. Replies are handled only after this server's own sync.
    let forwards = added.flatMap { index in successors.map { Effect.forward(log[index], at: index, to: $0) } }
    return forwards + [.sync] + acknowledge()
  }

  private mutating func acknowledge() -> [Effect] {
    let group = [log.lastIndex] + successors.map { matchIndex[$0] ?? .zero }
    let stored = group.sorted(by: >)[group.count / 2]
    guard stored > acknowledged else { return [] }
    let completed = acknowledged.next...stored
    acknowledged = stored
    guard let predecessor else { return completed.map { .complete(call: log[$0].call, of: log[$0].writer) } }
    return [.send(.appendEntriesReply(.init(term: .only, outcome: .matched(through: stored))), to: predecessor)]
  }
}
