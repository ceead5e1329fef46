import Bytes
import KeyValue
import Reads
import ShardProtocol

// A safe, working solution needs the following. Each item names its tests and their points. Optional refinements are at
// the end of this file.
//
// - Reply to stale, misplaced and invalid requests exactly as described below.
//   [Versions/replies, Owners/invalid, Duplicates/overflow: 6 points]

/// The state machine of every group: the directory, and one slot for each shard. The design is up to you.
///
/// It executes encoded `ShardRequest`s and returns encoded `ShardReply`s, whose comments specify them. A machine does
/// not know its group, so it has both roles. `StoreCommand(in:)` decodes a get or a write, lab 6's `Store` can
/// execute it, and ShardValue.swift in the ShardProtocol module has helpers for encodings.
///
/// **Slots.** Every slot starts absent at version 0. A request with an earlier version than the slot's is `stale`.
/// `install` and `freeze` take effect only with a later version, on an absent and a serving slot respectively. `delete`
/// takes effect only on a slot that was frozen for its version. A mover that repeats a step learns that it is done: a
/// repeated `freeze` returns the same bytes, or `moved` after the `delete`. All other steps are `rejected`. A slot that
/// is not serving replies `wrongGroup` to every get and write.
///
/// **Duplicates.** Each shard remembers the last write of up to `CallID.maxCallers` callers, with its result. An
/// earlier call is `stale`. If a write adds one caller too many, the shard forgets the one with the lowest number, and
/// from then on replies `expired` to every caller up to that number. The directory remembers successful `begin`s in the
/// same way.
///
/// **Size.** A write that would take a shard above `ShardRequest.maxShardSize` changes no key. Its result is
/// `StoreResult.tooLong`, and is remembered like any other.
public struct ShardMachine: ReadableMachine {
  /// Creates a machine that has no maps and no shards.
  public init() {}

  /// Executes committed requests, and returns one reply for each. An invalid one, such as an `install`
  /// with malformed contents, changes nothing and is `rejected`.
  public mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] { commands.map { _ in [] } }

  /// Returns what `apply` would for a `get`, `query` or `status`, and nil for any other request.
  public func read(_ command: [UInt8]) -> [UInt8]? { nil }

  /// Returns an error message for a malformed request, and for a get or write that `StoreCommand(in:)` rejects.
  public func validationError(for command: [UInt8]) -> String? { nil }

  /// The whole state, in any format. Equal states have equal bytes.
  public var serialized: [UInt8] { [] }

  /// Restores a machine from the bytes that `serialized` returned.
  public init(serialized bytes: [UInt8]) throws(Undecodable) {}
}

// Optional refinements. The comments above describe a solution that has them all, but it is safe and works without
// them. Omitting one fails only the tests that it names.
//
// - Enforce the size limit exactly, and keep a deleted shard's data out of the snapshot.
//   [Duplicates/size: 2 points]
// - Balance the shards with the fewest moves.
//   [Reconfigurations/balance: 3 points]
// - Once a client has found a shard's owner, send its later calls straight there.
//   [Clients/leftGroup: 2 points]
// - While a client cannot reach a shard, send fewer than 100 requests per second.
//   [Clients/backsOff: 1 point]
