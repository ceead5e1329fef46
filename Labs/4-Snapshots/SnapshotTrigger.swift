import Holes
import LogReplication
import Vocabulary

/// Decides when to take a snapshot, based on the number of bytes in newly committed entries (§7).
///
/// Leaders and followers all compact their own logs. This keeps every log small, and saves the leader from sending
/// snapshots that followers can produce locally. Bytes are counted from the last snapshot *request* rather than from
/// the last snapshot. If the host never delivers a snapshot, the server therefore requests another.
public struct SnapshotTrigger: Hashable, Sendable {
  private let interval: Int?
  /// The last index that has been counted.
  private var counted: Index
  private var bytes = 0

  /// Creates a `SnapshotTrigger` that starts counting after `base`. If `interval` is nil, a snapshot is never due.
  public init(interval: Int?, after base: Index) {
    self.interval = interval
    counted = base
  }

  /// Adds the sizes of the entries committed since the last call, and returns whether a snapshot is due.
  ///
  /// A snapshot is due when the count reaches the interval *or `latestSize`, the size of the latest snapshot, whichever
  /// is larger*. This keeps the cost of snapshots per entry constant as the state grows. The count then restarts at
  /// zero; any excess is not carried over.
  ///
  /// Entries through the base of the log are skipped, because a snapshot has replaced them.
  public mutating func becomesDue(with log: Log, latestSize: Int) -> Bool {
    guard let interval, log.commitIndex > counted else { return false }
    return hole("4.3", false)
  }
}
