import Holes
import Vocabulary

/// Reassembles a snapshot from the chunks that a leader sends (Figure 13, receiver implementation, steps 2 to 4).
///
/// Chunks belong to the same snapshot if they have the same metadata and the same term, which implies the same leader.
/// Each chunk is accepted once, in order. Duplicate and out-of-order chunks are ignored, so an unreliable network
/// cannot corrupt the snapshot.
public struct IncomingSnapshot: Hashable, Sendable {
  /// The term of the leader that is sending the snapshot, or nil before the first chunk.
  public private(set) var term: Term?
  private var metadata: SnapshotMetadata?
  private var data: [UInt8] = []

  /// Creates an empty buffer.
  public init() {}

  /// The position of the last entry that the snapshot covers, or nil before the first chunk.
  public var last: LogPosition? { metadata?.last }

  /// The number of bytes received so far.
  public var count: Int { data.count }

  /// Appends a chunk if its offset equals the number of bytes received so far. Returns the snapshot if the appended
  /// chunk is marked as the last, and nil otherwise.
  ///
  /// If a chunk has a different term or different metadata, the buffer first discards its bytes and adopts that term
  /// and metadata. This happens at any offset, so a chunk from the middle of another snapshot leaves the buffer empty.
  /// The term matters because two leaders' snapshots can differ even if they cover the same entries.
  ///
  /// Once a snapshot is complete, the next one is received with a new `IncomingSnapshot`.
  public mutating func receive(_ chunk: InstallSnapshot) -> Snapshot? {
    return hole("4.4", nil)
  }
}
