import Bytes
import ShardProtocol
import Simulator
import Vocabulary

/// Decodes the snapshots and the writes of a sharded store, in the formats of the reference solution.
extension ShardWording {
  /// Returns the state in a server's snapshot, or nil if it has another format.
  func state(in snapshot: [UInt8]) -> ReplicaState? {
    var state = ReplicaState()
    var reader = ByteReader(snapshot[...])
    do throws(Undecodable) {
      try state.readSessions(from: &reader) { ShardReply(bytes: $0).map { describe($0) } ?? $0.sizeInWords }
      let maps = try DirectoryMaps(from: &reader)
      var fields = [
        Presentation.Field("the current map", maps.current.description),
        Presentation.Field("the pending map", maps.pending?.description ?? "missing"),
        Presentation.Field("the last registered caller", "\(try reader.integer())"),
      ]
      try readDuplicateTable(of: nil, from: &reader, into: &state)
      for shard in ShardMap.shards {
        let slot = try SlotStatus(from: &reader)
        fields.append(Presentation.Field("shard \(shard)", "\(slot.state.name) at version \(slot.version)"))
        try read(contents: try reader.block(), of: shard, into: &state)
      }
      state.others = fields + state.others
      return state
    } catch {
      return nil
    }
  }

  /// Describes the contents of a shard that is moving.
  func describe(contents: [UInt8]) -> String {
    var state = ReplicaState()
    guard (try? read(contents: contents, of: nil, into: &state)) != nil else { return contents.sizeInWords }
    guard let (key, value) = state.pairs.first else { return "no keys" }
    return state.pairs.count == 1 ? "key \(key) \(value.valueInWords)" : "\(state.pairs.count) keys"
  }

  private func read(contents: [UInt8], of shard: Int?, into state: inout ReplicaState) throws(Undecodable) {
    guard !contents.isEmpty else { return }
    var reader = ByteReader(contents[...])
    try readDuplicateTable(of: shard, from: &reader, into: &state)
    try state.readPairs(from: &reader)
  }

  private func readDuplicateTable(
    of shard: Int?, from reader: inout ByteReader, into state: inout ReplicaState
  ) throws(Undecodable) {
    let owner = shard.map { "shard \($0)" } ?? "the directory"
    state.others.append(Presentation.Field("the floor of \(owner)'s duplicate table", "\(try reader.integer())"))
    for _ in 0..<(try reader.integer()) {
      let call = try CallID(from: &reader)
      let reply = try ShardReply(from: &reader)
      let id = ReplicaState.Client.ID.caller(call.caller, shard: shard)
      let result: [UInt8]? = if case .result(let bytes) = reply { bytes } else { nil }
      state.clients.append(ReplicaState.Client(id, lastRequest: UInt64(call.sequence), result: result))
      state.others.append(Presentation.Field("the cached reply of \(id)", describe(reply)))
    }
  }

  /// Returns what a write does to its key. The shard's duplicate table decides whether it is new.
  func operation(of request: Request) -> ReplicaState.Operation? {
    guard case .command(let bytes, _) = request.call,
      case .write(let shard, let command, let call)? = ShardRequest(bytes: bytes),
      var operation = storeOperation(Request(number: UInt64(call.sequence), .command(command, in: .zero)))
    else { return nil }
    operation.client = .caller(call.caller, shard: shard)
    return operation
  }
}

extension SlotStatus.State {
  /// The state's name. Embedded Swift cannot print an enum by itself.
  package var name: String {
    switch self {
    case .serving: "serving"
    case .frozen: "frozen"
    case .absent: "absent"
    }
  }
}
