import Bytes
import KeyValue
import Reads
import ShardProtocol

/// The state machine of every group: the directory, and one slot for each shard.
///
/// It executes encoded `ShardRequest`s and returns encoded `ShardReply`s. A machine does not know its group, so it has
/// both roles.
public struct ShardMachine: ReadableMachine {
  private var maps = DirectoryMaps()
  /// The highest caller number that has been given out.
  private var lastCaller = 0
  /// Each caller's last successful `begin`.
  private var begins = CallTable()
  private var slots = ShardMap.shards.map { _ in Slot() }

  /// Creates a machine that has no maps and no shards.
  public init() {}

  /// Executes committed requests, and returns one reply for each. An invalid one changes nothing, and is `rejected`.
  public mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    commands.map { command in
      guard let request = ShardRequest(bytes: command) else { return ShardReply.rejected.bytes }
      return execute(request).bytes
    }
  }

  /// Returns what `apply` would for a `get`, `query` or `status`, and nil for any other request.
  public func read(_ command: [UInt8]) -> [UInt8]? { ShardRequest(bytes: command).flatMap(answer)?.bytes }

  /// Returns an error message for a malformed request, and for a get or write that `StoreCommand(in:)` rejects.
  public func validationError(for command: [UInt8]) -> String? {
    guard let request = ShardRequest(bytes: command) else { return "the shard request is malformed" }
    switch request {
    case .get, .write:
      return StoreCommand(in: request) == nil ? "the command is invalid, or of the wrong kind or shard" : nil
    default: return nil
    }
  }

  /// Returns the reply to a read-only request, and nil for any other.
  private func answer(_ request: ShardRequest) -> ShardReply? {
    switch request {
    case .query: .maps(maps)
    case .status: .slots(slots.map(\.status))
    case .get(let shard, _): StoreCommand(in: request).map { slots[shard].get($0.key) } ?? .rejected
    default: nil
    }
  }

  private mutating func execute(_ request: ShardRequest) -> ShardReply {
    switch request {
    case .query, .status, .get: return answer(request) ?? .rejected
    case .register:
      lastCaller += 1
      return .registered(lastCaller)
    case .begin(let map, let call): return begin(map, call)
    case .finish(let version):
      if let pending = maps.pending, pending.version == version { maps = DirectoryMaps(current: pending) }
      return maps.current.version >= version ? .ok : .rejected
    case .write(let shard, _, let call):
      guard let command = StoreCommand(in: request) else { return .rejected }
      return slots[shard].write(command, call)
    case .freeze(let shard, let version): return slots[shard].freeze(for: version)
    case .install(let shard, let version, let contents): return slots[shard].install(contents, for: version)
    case .delete(let shard, let version): return slots[shard].delete(for: version)
    }
  }

  private mutating func begin(_ map: ShardMap, _ call: CallID) -> ShardReply {
    // This check comes first, or a repeated request would conflict with its own map.
    if let reply = begins.reply(to: call) { return reply }
    guard maps.pending == nil, map.version == maps.current.version + 1 else { return .conflict }
    maps.pending = map
    begins.record(.version(map.version), for: call)
    return .version(map.version)
  }

  // MARK: Snapshots

  /// The whole state. Equal states have equal bytes.
  public var serialized: [UInt8] {
    var bytes: [UInt8] = []
    maps.encode(into: &bytes)
    bytes.append(integer: lastCaller)
    begins.encode(into: &bytes)
    for slot in slots { slot.encode(into: &bytes) }
    return bytes
  }

  /// Restores a machine from the bytes that `serialized` returned.
  public init(serialized bytes: [UInt8]) throws(Undecodable) {
    var reader = ByteReader(bytes[...])
    maps = try DirectoryMaps(from: &reader)
    lastCaller = try reader.integer()
    begins = try CallTable(from: &reader)
    for shard in ShardMap.shards { slots[shard] = try Slot(from: &reader) }
    guard reader.isAtEnd else { throw Undecodable("unexpected bytes after the last slot") }
  }
}
