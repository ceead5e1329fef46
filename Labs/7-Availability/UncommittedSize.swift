import Holes
import LogReplication
import Vocabulary

/// Tracks the total size of the uncommitted entries in a leader's log.
///
/// Without a limit on this size, a leader that cannot commit, or that commits more slowly than clients propose, would
/// run out of memory. The count is derived from the log itself: each entry's size is added when the entry is appended
/// and subtracted when it is committed, so the count cannot drift.
public struct UncommittedSize: Hashable, Sendable {
  /// The sum of `Entry.size` over the uncommitted entries.
  public private(set) var bytes = 0
  /// `bytes` covers the entries after `committed`, through `last`.
  private var committed: Index
  private var last: Index

  /// Counts the uncommitted entries in a new leader's log.
  public init(_ log: Log) {
    committed = log.commitIndex
    last = log.commitIndex
    update(from: log)
  }

  /// Adds the sizes of newly appended entries and subtracts the sizes of newly committed ones. These entries are all
  /// still in `log`, because a leader never truncates its log and compacts only committed entries.
  public mutating func update(from log: Log) {
    hole("7.6")
  }

  /// Returns whether `size` more bytes fit within `limit`. If nothing is uncommitted, a command of any size is
  /// admitted.
  public func admits(_ size: Int, limit: Int) -> Bool {
    return hole("7.7", true)
  }
}
