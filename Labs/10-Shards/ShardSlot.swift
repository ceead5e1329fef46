import Bytes
import Holes
import KeyValue
import ShardProtocol

/// One group's state for one shard.
///
///     absent ── install ──▶ serving ── freeze ──▶ frozen ── delete ──▶ absent
///
/// A mover's request carries the version of the map that it is working on. Several movers may work on one map, and a
/// mover may be many maps behind, so any request can arrive again at any later time. Whatever arrives, a slot takes
/// each step at most once per version, and replies as `ShardReply` describes. Only a step changes its state or version.
public struct ShardSlot: Hashable, Sendable {
  /// The slot's state.
  public private(set) var state = SlotStatus.State.absent
  /// The version of the latest `install` or `freeze` that took effect.
  public private(set) var version = 0
  /// The shard's contents. They are empty while the slot is absent.
  private var contents = ShardContents()

  /// Creates an absent slot.
  public init() {}

  /// Handles a mover's request to start serving the shard with the given contents.
  ///
  /// Only an absent slot with an earlier version takes this step. A mover that repeats the step learns that it is done,
  /// until the shard is frozen again, and no client can tell that it was repeated.
  public mutating func install(_ incoming: ShardContents, version: Int) -> ShardReply {
    return hole("10.6", .rejected)
  }

  /// Handles a client's get. A `result`, which is an encoded `StoreResult`, must reflect every write that any group
  /// has executed on the shard.
  public func get(_ key: String) -> ShardReply {
    return hole("10.7", .rejected)
  }

  /// Handles a client's write. An executed write must reach the shard's next owner. Any other write changes nothing,
  /// and a slot that cannot execute new writes does not answer duplicates either.
  public mutating func write(_ command: StoreCommand, as call: CallID) -> ShardReply {
    return hole("10.8", .rejected)
  }

  /// Handles a mover's request to stop serving the shard and hand over its contents.
  ///
  /// Only a serving slot with an earlier version takes this step. The mover may fail at any moment afterward, and its
  /// successor knows nothing but the maps. It repeats this request, and the reply must let it complete the move.
  public mutating func freeze(version: Int) -> ShardReply {
    return hole("10.9", .rejected)
  }

  /// Handles a mover's request to discard the contents, which the next owner has installed.
  ///
  /// Only a slot that was frozen for this version takes this step, and a mover that repeats it learns that it is done.
  /// No request from this or an earlier version can make the slot serve again.
  public mutating func delete(version: Int) -> ShardReply {
    return hole("10.10", .rejected)
  }

  /// The slot's state and version.
  public var status: SlotStatus { SlotStatus(state, version: version) }
}

extension ShardSlot: ShardValue {
  package func encode(into bytes: inout [UInt8]) {
    status.encode(into: &bytes)
    bytes.append(block: contents.serialized)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let status = try SlotStatus(from: &reader)
    state = status.state
    version = status.version
    contents = try ShardContents(serialized: try reader.block())
  }
}
