// The Snapshots module is lesson 4: a snapshot of the state machine replaces the beginning of the log (§7).
//
// Each server compacts its own log, and only through a committed entry. A follower may then need entries that the
// leader has discarded, so the leader sends it the snapshot instead, in chunks.
//
// Start with `SnapshotStore` below, which takes and installs snapshots, and `Log+Compaction.swift`.
// `CompactedReplication.swift` is the leader's side, and `CompactingServer.swift` adds both to lesson 2's server.
//
// On a first reading, skip the transport of chunks in `OutgoingSnapshot.swift` and `IncomingSnapshot.swift`, and
// `SnapshotTrigger.swift`, which decides when to compact.
//
// Known limits:
// - A snapshot is held in memory, and is sent at one chunk per round trip.
// - Compaction waits for a transfer only until the log reaches `SnapshotSettings.logLimit`, which grows with the
//   snapshot. A follower needs one snapshot after another if the log reaches that limit during every transfer.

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
  /// The partial snapshot.
  private var incoming = IncomingSnapshot()

  /// Creates a store with the snapshot that was recovered from disk, if any.
  public init(_ latest: Snapshot?) {
    self.latest = latest
  }

  /// Replaces the log through `index` with `data`, a snapshot of this server's own state machine (§7, Figure 12).
  /// `configuration` is the cluster configuration as of that entry.
  ///
  /// The host may deliver a snapshot long after it was requested, or with an impossible index. A snapshot that is
  /// refused changes nothing. `Compaction` describes the refusals, and if several apply, the one that it declares first
  /// wins. This method never postpones.
  public mutating func compact(
    _ log: inout Log, through index: Index, _ data: [UInt8], configuration: Configuration
  ) -> Compaction {
    return hole("4.5", .outdated(by: log.base))
  }

  /// Handles a chunk from the current leader (Figure 13, receiver implementation, steps 2 to 8).
  ///
  /// The chunk may be a delayed duplicate, and the log may have changed since the previous chunk. Whatever arrives, the
  /// state machine never moves backward, and the server keeps every entry that the leader may be relying on.
  ///
  /// A server that can do without the snapshot does not wait for the other chunks. It at once commits all that the
  /// snapshot proves to be committed. Unlike in Figure 13, it discards nothing: its entries, `latest` and any partial
  /// snapshot stay as they are.
  ///
  /// On any other server, only the partial snapshot changes until it is complete. Then `latest`, the log and the state
  /// machine must all agree with it.
  ///
  /// The outcome is `.installed` if the server ends up committed through the snapshot's last index, and `.received`
  /// otherwise.
  public mutating func receive(
    _ chunk: InstallSnapshot, _ log: inout Log, into effects: inout Effects
  ) -> InstallSnapshot.Reply.Outcome {
    return hole("4.6", .refused)
  }

  /// Frees the partial snapshot if it can never be completed, or if what the server has committed makes it unnecessary.
  /// The store is then equal to one that never had those chunks. Otherwise nothing changes.
  ///
  /// `term` is the server's current term. A term that is lower than the sender's is no reason to drop anything.
  public mutating func dropObsoleteChunks(in term: Term, _ log: Log) {
    guard let sent = incoming.term, let last = incoming.last else { return }
    hole("4.7")
  }
}
