import LogReplication
import Vocabulary

/// The snapshot that replaces the beginning of the log, and the one that the leader is sending (§7).
///
/// It changes together with the log: the log begins where the latest snapshot ends.
public struct SnapshotStore: Hashable, Sendable {
  /// The snapshot that replaces the entries up to the log's base, or nil if the log is whole.
  public private(set) var latest: Snapshot?
  private var incoming = IncomingSnapshot()

  /// A store with the snapshot that the disk kept.
  public init(_ latest: Snapshot?) {
    self.latest = latest
  }

  /// Replaces the log up to `index` by a snapshot of the state machine. `configuration` is the one as of that entry.
  ///
  /// If several reasons speak against it, the answer is the one that `Compaction` names first.
  public mutating func compact(
    _ log: inout Log, through index: Index, _ data: [UInt8], configuration: Configuration
  ) -> Compaction {
    // hole 4.5: return .outdated(by: log.base)
    guard index > log.base.index else { return .outdated(by: log.base) }
    guard index <= log.commitIndex else { return .beyondCommitted(log.commitIndex) }
    guard data.count <= Compaction.largestSnapshot else { return .tooLarge }
    log.compact(through: index)
    latest = Snapshot(SnapshotMetadata(last: log.base, configuration: configuration), data: data)
    return .done(through: log.base)
    // end of hole 4.5
  }

  /// The receiver's rule of InstallSnapshot (Figure 13, Receiver implementation, 2 to 8), for a chunk of the current
  /// leader.
  ///
  /// A server whose log holds the snapshot's last entry, or has committed as much, does not need the snapshot: its log
  /// stays, and is committed up to that entry. For every other server the snapshot replaces the whole log once it is
  /// complete: the log ends before the snapshot does, or conflicts with it.
  ///
  /// In both cases the outcome is `.installed` with the snapshot's own last index, even if the log goes further: the
  /// reply is about this snapshot.
  public mutating func receive(
    _ chunk: InstallSnapshot, _ log: inout Log, into effects: inout Effects
  ) -> InstallSnapshot.Reply.Outcome {
    // hole 4.6: return .refused
    let last = chunk.snapshot.last
    guard last.index > log.commitIndex, !log.contains(last) else {
      log.commit(through: last.index, into: &effects)
      return .installed(through: last.index)
    }
    guard let snapshot = incoming.receive(chunk) else { return .received(last: last, bytes: incoming.count) }
    latest = snapshot
    log = Log(after: last)
    effects.append(.restore(snapshot))
    return .installed(through: last.index)
    // end of hole 4.6
  }

  /// Drops the chunks of a snapshot that is of no use any more: its leader's term is over, so that no more of them will
  /// come, or the log is committed as far as the snapshot goes.
  public mutating func dropObsoleteChunks(in term: Term, _ log: Log) {
    // hole 4.7
    guard let sent = incoming.term, let last = incoming.last else { return }
    if sent < term || last.index <= log.commitIndex { incoming = IncomingSnapshot() }
    // end of hole 4.7
  }
}
