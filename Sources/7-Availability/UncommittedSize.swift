import LogReplication
import Vocabulary

/// Tracks the total size of the uncommitted entries in a leader's log.
///
/// Without a limit on this size, a leader that cannot commit, or that commits more slowly than clients propose, would
/// run out of memory. The count is derived from the log alone, so it cannot drift.
///
/// There is no queue, so a command that needs most of the limit can starve while smaller ones keep arriving.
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

  /// Brings the count up to date with the leader's log. It runs after every event, so its cost depends only on
  /// what has changed. Entries that were committed at the previous call may have been compacted since.
  public mutating func update(from log: Log) {
    // Each entry is added once and subtracted once, with the same size. It is still in the log both times, because a
    // leader never truncates its log and compacts only committed entries.
    while last < log.last.index {
      last = last.next
      bytes += log[last].size
    }
    while committed < log.commitIndex {
      committed = committed.next
      bytes -= log[committed].size
    }
  }

  /// Returns whether the leader may append an entry of `size` bytes. It may, unless that would leave it with several
  /// uncommitted entries that together exceed `limit`.
  public func admits(_ size: Int, limit: Int) -> Bool {
    // Without the first case, a command that is larger than the limit could never be accepted.
    bytes == 0 || bytes + size <= limit
  }
}
