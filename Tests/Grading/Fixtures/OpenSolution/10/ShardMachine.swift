import Bytes
import KeyValue
import Reads
import ShardProtocol

struct Calls: Hashable, ShardValue {
  struct Last: Hashable { var sequence: Int, reply: ShardReply }
  var last: [Int: Last] = [:], forgotten = 0
  init() {}
  func known(_ call: CallID) -> ShardReply? {
    if call.caller <= forgotten { return .expired }
    guard let last = last[call.caller], call.sequence <= last.sequence else { return nil }
    return call.sequence == last.sequence ? last.reply : .stale
  }
  mutating func record(_ call: CallID, _ reply: ShardReply) -> ShardReply {
    last[call.caller] = Last(sequence: call.sequence, reply: reply)
    if last.count > CallID.maxCallers {
      forgotten = last.keys.min().required
      last[forgotten] = nil
    }
    return reply
  }
  func encode(into bytes: inout [UInt8]) {
    bytes.append(integer: bug("forgottenNotSaved") ? 0 : forgotten)
    bytes.append(integer: last.count)
    for (caller, last) in last.sorted(by: { $0.key < $1.key }) {
      CallID(caller: caller, sequence: last.sequence).encode(into: &bytes)
      last.reply.encode(into: &bytes)
    }
  }
  init(from r: inout ByteReader) throws(Undecodable) {
    forgotten = try r.integer()
    for _ in 0..<(try r.integer()) {
      let call = try CallID(from: &r)
      last[call.caller] = Last(sequence: call.sequence, reply: try ShardReply(from: &r))
    }
  }
}

struct Shard: Hashable, ShardValue {
  var store = Store(), calls = Calls(), size = 0
  init() {}
  func encode(into bytes: inout [UInt8]) {
    bytes.append(block: store.serialized)
    calls.encode(into: &bytes)
    bytes.append(integer: size)
  }
  init(from r: inout ByteReader) throws(Undecodable) {
    (store, calls, size) = (try Store(serialized: try r.block()), try Calls(from: &r), try r.integer())
    if bug("sizeRebuiltFromEncoding") { size = 4 + store.serialized.count }
  }
  mutating func write(_ command: StoreCommand, _ call: CallID) -> ShardReply {
    if let reply = calls.known(call) { return reply }
    func cost(_ store: Store) -> Int {
      guard case .value(let value?)? = try? StoreResult(store.read(StoreCommand.get(command.key).bytes).required) else {
        return 0
      }
      return 8 + command.key.utf8.count + value.count
    }
    var next = store
    let result = next.apply([command.bytes])[0], grown = size + cost(next) - cost(store)
    if grown > ShardRequest.maxShardSize, !alt("noSizeLimit") {
      return calls.record(call, .result(StoreResult.tooLong.bytes))
    }
    (store, size) = (next, grown)
    return calls.record(call, .result(result))
  }
}

/// Lab 10's state machine.
public struct ShardMachine: ReadableMachine {
  var maps = DirectoryMaps(), callers = 0, begins = Calls()
  var slots = ShardMap.shards.map { _ in SlotStatus(.absent, version: 0) },
    shards = ShardMap.shards.map { _ in Shard() }
  /// Creates the initial state.
  public init() {}
  /// Executes commands in order.
  public mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    commands.map { bytes in read(bytes) ?? (ShardRequest(bytes: bytes).map { run($0) } ?? .rejected).bytes }
  }
  mutating func run(_ request: ShardRequest) -> ShardReply {
    switch request {
    case .register:
      callers += 1
      return .registered(callers)
    case .begin(let map, let call):
      if let reply = begins.known(call) { return reply }
      guard maps.pending == nil, map.version == maps.current.version + 1 else { return .conflict }
      maps.pending = map
      return begins.record(call, .version(map.version))
    case .finish(let version):
      if let pending = maps.pending, pending.version == version { maps = DirectoryMaps(current: pending) }
      return maps.current.version >= version ? .ok : .rejected
    case .write(let s, _, let call):
      guard let command = StoreCommand(in: request) else { return .rejected }
      return slots[s].state == .serving ? shards[s].write(command, call) : .wrongGroup
    case .freeze(let s, let version):
      if version < slots[s].version { return .stale }
      if version > slots[s].version, slots[s].state == .serving { slots[s] = SlotStatus(.frozen, version: version) }
      guard version == slots[s].version, version > 0, slots[s].state != .serving else { return .rejected }
      return slots[s].state == .frozen ? .contents(shards[s].encoding) : .moved
    case .install(let s, let version, let contents):
      if version < slots[s].version { return .stale }
      if slots[s] == SlotStatus(.serving, version: version) { return .ok }
      guard version > slots[s].version, slots[s].state == .absent,
        let shard = contents.isEmpty ? Shard() : try? Shard(decoding: contents)
      else { return .rejected }
      (slots[s], shards[s]) = (SlotStatus(.serving, version: version), shard)
      return .ok
    case .delete(let s, let version):
      if version < slots[s].version { return .stale }
      guard version == slots[s].version, version > 0, slots[s].state != .serving else { return .rejected }
      (slots[s], shards[s]) = (SlotStatus(.absent, version: version), alt("keepsDeletedShard") ? shards[s] : Shard())
      return .ok
    default: return .rejected
    }
  }
  /// Returns the result of a read-only command.
  public func read(_ command: [UInt8]) -> [UInt8]? {
    guard let request = ShardRequest(bytes: command) else { return nil }
    switch request {
    case .query: return ShardReply.maps(maps).bytes
    case .status: return ShardReply.slots(slots).bytes
    case .get(let s, let bytes):
      guard StoreCommand(in: request) != nil else { return ShardReply.rejected.bytes }
      return (slots[s].state == .serving ? ShardReply.result(shards[s].store.read(bytes).required) : .wrongGroup).bytes
    default: return nil
    }
  }
  /// Returns why a command is invalid.
  public func validationError(for command: [UInt8]) -> String? {
    guard let request = ShardRequest(bytes: command) else { return "malformed request" }
    switch request {
    case .get, .write: return StoreCommand(in: request) == nil ? "invalid command" : nil
    default: return nil
    }
  }
  /// A snapshot of the state.
  public var serialized: [UInt8] {
    var bytes = maps.encoding + begins.encoding
    bytes.append(integer: bug("callersNotSaved") ? 0 : callers)
    bytes.append(list: slots)
    bytes.append(list: shards)
    return bytes
  }
  /// Restores a snapshot.
  public init(serialized bytes: [UInt8]) throws(Undecodable) {
    var r = ByteReader(bytes[...])
    (maps, begins, callers) = (try DirectoryMaps(from: &r), try Calls(from: &r), try r.integer())
    (slots, shards) = (try r.list(), try r.list())
    guard r.isAtEnd, slots.count == 12, shards.count == 12 else { throw Undecodable("malformed snapshot") }
  }
}
