import Vocabulary

/// The fan-out model in the documentation of the Raft library braft: the client writes to all servers and waits for a
/// majority. The servers never contact each other.
///
/// No server orders the writes. A record's index is its writer's call number, so there can be only one writer, and it
/// must read through a separate client. Any one server may lag, so readers ask all of them and keep what a majority
/// has.
struct ClientFanOut: ReplicationModel {
  private(set) var log = RecordLog()

  static func writer(among servers: ServerSet) -> QuorumClient {
    QuorumClient(asking: servers, waitingFor: servers.count / 2 + 1)
  }

  static func reader(among servers: ServerSet) -> QuorumClient {
    QuorumClient(asking: servers, waitingFor: servers.count, agreeing: servers.count / 2 + 1)
  }

  init(id: ServerID, among servers: ServerSet) {}

  var readableData: [UInt8] { log.data(through: log.lastIndex) }

  mutating func write(_ record: Record) -> [Effect] {
    let added = log.insert(record, at: Index(record.call))
    guard !added.isEmpty else { return [] }
    return [.sync] + added.map { .complete(call: log[$0].call, of: log[$0].writer) }
  }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }
}
