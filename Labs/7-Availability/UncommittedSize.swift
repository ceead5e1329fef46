import Holes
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

  /// Brings the count up to date with the leader's log. It runs after every event, so its cost should depend only on
  /// what has changed. Entries that were committed at the previous call may have been compacted since.
  public mutating func update(from log: Log) {
    hole("7.6")
  }

  /// Returns whether the leader may append an entry of `size` bytes. It may, unless that would leave it with several
  /// uncommitted entries that together exceed `limit`.
  public func admits(_ size: Int, limit: Int) -> Bool {
    return hole("7.7", true)
  }
}
