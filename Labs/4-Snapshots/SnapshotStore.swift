import Holes
import LogReplication
import Vocabulary

/// A server's latest snapshot, and the partial snapshot that it is receiving from the leader (§7).
///
/// This type updates the snapshot and the log together, to maintain the invariant that the log starts where the latest
/// snapshot ends.
public struct SnapshotStore: Hashable, Sendable {
  /// The snapshot that covers the entries through the base of the log, or nil if the log has never been compacted.
  public private(set) var latest: Snapshot?
  private var incoming = IncomingSnapshot()

  /// Creates a store with the snapshot that was recovered from disk, if any.
  public init(_ latest: Snapshot?) {
    self.latest = latest
  }

  /// Replaces the log through `index` with a snapshot of the state machine. `configuration` is the cluster
  /// configuration as of that entry. The snapshot becomes `latest`, and the result is `.done` with the new base.
  ///
  /// The snapshot is rejected, and nothing changes, if `index` is not after the base, if `index` is not committed, or
  /// if `data` exceeds `Compaction.maxSnapshotSize` bytes. If several of these apply, the result reports the first
  /// reason.
  public mutating func compact(
    _ log: inout Log, through index: Index, _ data: [UInt8], configuration: Configuration
  ) -> Compaction {
    return hole("4.5", .outdated(by: log.base))
  }

  /// Handles a chunk from the current leader (Figure 13, receiver implementation, steps 2 to 8).
  ///
  /// If the log contains the snapshot's last entry, or is already committed through its index, the server does not need
  /// the snapshot. It keeps its log and commits through that entry. Any other log either ends before the snapshot does
  /// or conflicts with it. The server then collects the chunks, and reports `.received` with the number of bytes so far
  /// until the snapshot is complete. A complete snapshot becomes `latest`, replaces the whole log, and is restored into
  /// the state machine.
  ///
  /// Both an unneeded and a completed snapshot are reported as `.installed` through the snapshot's last index, even if
  /// the log is longer.
  public mutating func receive(
    _ chunk: InstallSnapshot, _ log: inout Log, into effects: inout Effects
  ) -> InstallSnapshot.Reply.Outcome {
    return hole("4.6", .refused)
  }

  /// Drops a partially received snapshot that has become useless: either its leader's term is lower than `term`, so the
  /// remaining chunks will never be accepted, or the log is already committed through the snapshot's last index.
  public mutating func dropObsoleteChunks(in term: Term, _ log: Log) {
    hole("4.7")
  }
}
