// The Shards module is lesson 10: a key-value store whose keys are divided among several Raft groups.
//
// A log orders everything within one group, but nothing orders events between groups. A shard therefore changes its
// owner in steps that can be repeated, each of which carries a version that fences off delayed requests.
//
// Every group runs `ShardMachine`. One group uses its `Directory`, and the others use its `ShardSlot`s, which hold
// `ShardContents`. Groups never contact each other. A `ShardClient` finds a key's group with `ShardRouter`, and moves
// shards for an administrator with `Mover` and `Migration`.
//
// Start with `ShardMachine.execute` below, then read `ShardSlot.swift` and `Migration.swift`.
//
// On a first reading, skip the balancing in `ShardMap+Moves.swift`, the retries in `GroupConnections.swift`, and the
// other extensions.
//
// Known limits:
// - A move cannot be canceled. A frozen shard is unavailable until its new group responds and a mover completes the
//   move.
// - A command has one key, so nothing is atomic across shards.
// - A shard's size and its `DuplicateTable` are bounded. A forgotten caller's write ends with an unknown outcome.

import Bytes
import KeyValue
import Reads
import ShardProtocol

/// The state machine of every group. It executes encoded `ShardRequest`s, and returns encoded `ShardReply`s.
///
/// A state machine does not know its group, so it has both roles, and the clients decide which one it plays.
public struct ShardMachine: ReadableMachine {
  private var directory = Directory()
  private var slots = ShardMap.shards.map { _ in ShardSlot() }

  /// Creates a machine that has no maps and no shards.
  public init() {}

  /// Executes committed requests. An invalid one changes nothing, and returns `rejected`.
  public mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    commands.map { bytes in (ShardRequest(bytes: bytes).flatMap { execute($0) } ?? .rejected).bytes }
  }

  /// Executes a read-only request without the log. Returns nil for any other request.
  public func read(_ command: [UInt8]) -> [UInt8]? { ShardRequest(bytes: command).flatMap { answer($0) }?.bytes }

  /// Checks only the request's form. Whether this group owns a shard can change before the request is applied.
  public func validationError(for command: [UInt8]) -> String? {
    guard let request = ShardRequest(bytes: command) else { return "malformed shard request" }
    switch request {
    case .get, .write:
      return StoreCommand(in: request) == nil
        ? "the command is invalid, or of another kind or shard than the request" : nil
    default: return nil
    }
  }

  private mutating func execute(_ request: ShardRequest) -> ShardReply? {
    switch request {
    case .query, .status, .get: answer(request)
    case .register: directory.register()
    case .begin(let map, let call): directory.begin(map, as: call)
    case .finish(let version): directory.finish(version: version)
    case .write(let shard, _, let call): StoreCommand(in: request).map { slots[shard].write($0, as: call) }
    case .freeze(let shard, let version): slots[shard].freeze(version: version)
    case .install(let shard, let version, let bytes):
      (try? ShardContents(serialized: bytes)).map { slots[shard].install($0, version: version) }
    case .delete(let shard, let version): slots[shard].delete(version: version)
    }
  }

  private func answer(_ request: ShardRequest) -> ShardReply? {
    switch request {
    case .query: .maps(directory.maps)
    case .status: .slots(slots.map { $0.status })
    case .get(let shard, _): StoreCommand(in: request).map { slots[shard].get($0.key) }
    case .register, .begin, .finish, .write, .freeze, .install, .delete: nil
    }
  }

  // MARK: Snapshots

  /// The directory and all slots, including the versions of the absent ones.
  public var serialized: [UInt8] {
    var bytes = directory.encoding
    for slot in slots { slot.encode(into: &bytes) }
    return bytes
  }

  /// Restores a machine from the bytes that `serialized` returned.
  public init(serialized bytes: [UInt8]) throws(Undecodable) {
    var reader = ByteReader(bytes[...])
    directory = try Directory(from: &reader)
    for shard in ShardMap.shards { slots[shard] = try ShardSlot(from: &reader) }
    guard reader.isAtEnd else { throw Undecodable("unexpected bytes after the last slot") }
  }
}
