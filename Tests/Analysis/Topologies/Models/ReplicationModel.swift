import Vocabulary

/// A server of one of the replication models that braft's documentation compares (`docs/cn/replication.md`).
///
/// Every model replicates an append-only file. A client's command is the data to append, and an empty command reads the
/// whole file. The models tolerate slow servers and reordered messages, but they do not recover from crashes or lost
/// messages. A `sync` effect stands for the disk write, and the server handles no other event until it completes.
protocol ReplicationModel: RaftServer where Client == QuorumClient {
  /// Returns a client that writes as the model prescribes.
  static func writer(among servers: ServerSet) -> QuorumClient

  /// Returns a client whose reads are linearizable.
  static func reader(among servers: ServerSet) -> QuorumClient

  /// Creates a server with an empty log.
  init(id: ServerID, among servers: ServerSet)

  /// The records that this server stores.
  var log: RecordLog { get }

  /// The data that this server returns to a reader.
  var readableData: [UInt8] { get }

  /// Handles a client's write.
  mutating func write(_ record: Record) -> [Effect]
}

extension ReplicationModel {
  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Self, [Effect]) {
    (Self(id: id, among: configuration.voters), [])
  }

  mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    guard case .command(let data, _) = request.call else { return [] }
    if data.isEmpty { return [.complete(call: request.number, of: client, returning: readableData)] }
    return write(Record(writer: client, call: request.number, data: data))
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  var persistent: PersistentState { PersistentState(term: .only, entries: log.records.map(\.entry)) }

  var status: Status {
    Status(term: .only, vote: nil, role: .follower(of: nil), last: LogPosition(log.lastIndex), commitIndex: .zero)
  }
}

extension Term {
  /// The models have no elections, so there is only one term.
  static let only: Term = 1
}

extension LogPosition {
  /// Creates the position of an index in the only term.
  init(_ index: Index) { self = index == .zero ? .origin : LogPosition(term: .only, index: index) }
}

extension Effect {
  /// Responds to a client's call.
  static func complete(call: UInt64, of client: ClientID, returning data: [UInt8] = []) -> Effect {
    .respond(Response(to: call, .done(data), members: [], asOf: .zero), to: client)
  }

  /// Sends the record at `index` to another server.
  static func forward(_ record: Record, at index: Index, to server: ServerID) -> Effect {
    let previous = LogPosition(index.advanced(by: -1))
    let request = AppendEntries(term: .only, previous: previous, entries: [record.entry], commitIndex: .zero)
    return .send(.appendEntries(request), to: server)
  }
}
