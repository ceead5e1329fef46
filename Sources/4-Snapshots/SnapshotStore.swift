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
    // hole 4.5: return .outdated(by: log.base)
    // While the host was taking this snapshot, a newer one may have arrived from the leader.
    guard index > log.base.index else { return .outdated(by: log.base) }
    guard index <= log.commitIndex else { return .beyondCommitted(log.commitIndex) }
    guard data.count <= Compaction.maxSnapshotSize else { return .tooLarge }
    // The snapshot reflects the entries through `index` and no others, even if more have been committed since.
    log.compact(through: index)
    latest = Snapshot(SnapshotMetadata(last: log.base, configuration: configuration), data: data)
    return .done(through: log.base)
    // end of hole 4.5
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
    // hole 4.6: return .refused
    let last = chunk.snapshot.last
    // A log that contains `last` matches the leader's up to there (Log Matching), and the leader may have counted its
    // later entries toward a quorum. A log that is committed through `last` is just as good, even if it has compacted
    // that entry away. Check this for every chunk, because a delayed AppendEntries can fill the log during a transfer.
    guard last.index > log.commitIndex, !log.contains(last) else {
      log.commit(through: last.index, into: &effects)
      // Entries after `last` may differ from the leader's, so the reply does not claim them.
      return .installed(through: last.index)
    }
    guard let snapshot = incoming.receive(chunk) else { return .received(last: last, bytes: incoming.count) }
    latest = snapshot
    // This log ends before `last` or conflicts with it. Any entries after a conflict can never be committed, so none
    // are worth keeping.
    log = Log(after: last)
    effects.append(.restore(snapshot))
    return .installed(through: last.index)
    // end of hole 4.6
  }

  /// Frees the partial snapshot if it can never be completed, or if what the server has committed makes it unnecessary.
  /// The store is then equal to one that never had those chunks. Otherwise nothing changes.
  ///
  /// `term` is the server's current term. A term that is lower than the sender's is no reason to drop anything.
  public mutating func dropObsoleteChunks(in term: Term, _ log: Log) {
    guard let sent = incoming.term, let last = incoming.last else { return }
    // hole 4.7
    // The remaining chunks from an earlier term would be refused. The length of the log proves nothing, because its
    // uncommitted entries may conflict with the snapshot.
    if sent < term || last.index <= log.commitIndex { incoming = IncomingSnapshot() }
    // end of hole 4.7
  }
}
