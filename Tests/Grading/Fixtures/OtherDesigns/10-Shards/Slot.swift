import Bytes
import KeyValue
import ShardProtocol

/// What one group has of one shard.
struct Slot: Hashable, Sendable {
  /// The state and the version. The version outlives the contents, so that a late `install` stays stale.
  private(set) var status = SlotStatus(.absent, version: 0)
  /// The shard. It is empty while the slot is absent.
  private var contents = Contents()

  func get(_ key: String) -> ShardReply {
    status.state == .serving ? .result(StoreResult.value(contents.store[key]).bytes) : .wrongGroup
  }

  mutating func write(_ command: StoreCommand, _ call: CallID) -> ShardReply {
    status.state == .serving ? contents.write(command, call) : .wrongGroup
  }

  mutating func install(_ bytes: [UInt8], for version: Int) -> ShardReply {
    guard version >= status.version else { return .stale }
    guard version > status.version else { return status.state == .serving ? .ok : .rejected }
    guard status.state == .absent, let received = bytes.isEmpty ? Contents() : try? Contents(decoding: bytes) else {
      return .rejected
    }
    contents = received
    status = SlotStatus(.serving, version: version)
    return .ok
  }

  mutating func freeze(for version: Int) -> ShardReply {
    guard version >= status.version else { return .stale }
    if status.state == .serving, version > status.version { status = SlotStatus(.frozen, version: version) }
    guard wasFrozen(for: version) else { return .rejected }
    return status.state == .frozen ? .contents(contents.encoding) : .moved
  }

  mutating func delete(for version: Int) -> ShardReply {
    guard version >= status.version else { return .stale }
    guard wasFrozen(for: version) else { return .rejected }
    contents = Contents()
    status = SlotStatus(.absent, version: version)
    return .ok
  }

  /// Returns whether the slot's version comes from a `freeze` for this version. The shard may have been deleted since.
  private func wasFrozen(for version: Int) -> Bool {
    version > 0 && version == status.version && status.state != .serving
  }
}

extension Slot: ShardValue {
  func encode(into bytes: inout [UInt8]) {
    status.encode(into: &bytes)
    if status.state != .absent { contents.encode(into: &bytes) }
  }

  init(from reader: inout ByteReader) throws(Undecodable) {
    status = try SlotStatus(from: &reader)
    if status.state != .absent { contents = try Contents(from: &reader) }
  }
}

/// Everything that moves with a shard.
private struct Contents: Hashable, Sendable {
  private(set) var store = Store()
  private var writes = CallTable()
  /// The size as `ShardRequest.maxShardSize` counts it, which is also the length of `store.serialized`.
  private var size = 0

  /// Executes a write at most once. A failure is recorded too, because a later copy might otherwise succeed.
  mutating func write(_ command: StoreCommand, _ call: CallID) -> ShardReply {
    if let reply = writes.reply(to: call) { return reply }
    let reply = ShardReply.result(execute(command).bytes)
    writes.record(reply, for: call)
    return reply
  }

  /// Executes a write, and undoes it if it makes the shard too large.
  private mutating func execute(_ command: StoreCommand) -> StoreResult {
    let key = command.key
    func cost(_ value: [UInt8]?) -> Int { value.map { key.utf8.count + $0.count + 8 } ?? 0 }
    let old = store[key]
    let result = store.execute(command)
    let newSize = size - cost(old) + cost(store[key])
    guard newSize <= ShardRequest.maxShardSize else {
      _ = store.execute(old.map { .put(key, $0) } ?? .delete(key))
      return .tooLong
    }
    size = newSize
    return result
  }
}

extension Contents: ShardValue {
  func encode(into bytes: inout [UInt8]) {
    bytes.append(block: store.serialized)
    writes.encode(into: &bytes)
  }

  init(from reader: inout ByteReader) throws(Undecodable) {
    let pairs = try reader.block()
    store = try Store(serialized: pairs)
    size = pairs.count
    writes = try CallTable(from: &reader)
  }
}
