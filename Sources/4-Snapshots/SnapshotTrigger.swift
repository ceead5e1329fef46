import LogReplication
import Vocabulary

/// Decides when it is time for a snapshot: after a number of bytes of committed entries (§7).
///
/// Every server compacts its own log, whether it leads or not: so all logs stay small, and no leader has to send what
/// each server can make for itself. The trigger counts from one request for a snapshot to the next, not from one
/// snapshot to the next: a snapshot that is never taken, for whatever reason, is requested again.
public struct SnapshotTrigger: Hashable, Sendable {
  private let interval: Int?
  /// The entries up to this index are counted.
  private var counted: Index
  private var bytes = 0

  /// A trigger that begins to count after `base`. Without an interval it never asks for a snapshot.
  public init(interval: Int?, after base: Index) {
    self.interval = interval
    counted = base
  }

  /// Counts the entries that were committed since the last call, and says whether a snapshot is due: whether they have
  /// come to the interval since it last was, *or to the size of the latest snapshot, if that is larger*. So the cost of
  /// snapshots per entry stays constant, however large the state is.
  ///
  /// What exceeds the interval is not carried over: the next count begins at zero. Entries before the base of the log
  /// are not counted: a snapshot has replaced them.
  public mutating func becomesDue(with log: Log, latestSize: Int) -> Bool {
    guard let interval, log.commitIndex > counted else { return false }
    // hole 4.3: return false
    let first = max(counted, log.base.index).next
    if first <= log.commitIndex {
      for index in first...log.commitIndex { bytes += log[index].size }
    }
    counted = log.commitIndex
    guard bytes >= max(interval, latestSize) else { return false }
    bytes = 0
    return true
    // end of hole 4.3
  }
}
