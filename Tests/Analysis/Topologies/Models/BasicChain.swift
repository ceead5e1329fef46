import Vocabulary

/// Chain replication as van Renesse and Schneider describe it (OSDI 2004).
///
/// The head orders the writes. Each server syncs a record and then forwards it, and the tail responds to the writer.
/// Every server has what the tail has, so readers ask the tail.
struct BasicChain: ReplicationModel {
  private let successor: ServerID?
  private(set) var log = RecordLog()

  static func writer(among servers: ServerSet) -> QuorumClient { QuorumClient(asking: [1]) }

  static func reader(among servers: ServerSet) -> QuorumClient { QuorumClient(asking: [ServerID(servers.count)]) }

  init(id: ServerID, among servers: ServerSet) {
    successor = Chain.successors(of: id, among: servers).min()
  }

  var readableData: [UInt8] { log.data(through: log.lastIndex) }

  mutating func write(_ record: Record) -> [Effect] { store(record, at: log.lastIndex.next) }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    guard case .appendEntries(let request) = message, let record = Record(request) else { return [] }
    return store(record, at: request.lastIndex)
  }

  private mutating func store(_ record: Record, at index: Index) -> [Effect] {
    let added = log.insert(record, at: index)
    guard !added.isEmpty else { return [] }
    guard let successor else { return [.sync] + added.map { .complete(call: log[$0].call, of: log[$0].writer) } }
    return [.sync] + added.map { .forward(log[$0], at: $0, to: successor) }
  }
}
