import LogReplication
import Vocabulary

/// How many bytes of a leader's log are not committed.
///
/// A leader that cannot commit, or commits more slowly than its clients propose, would fill its memory. The size is
/// counted from the log: entries that are appended are added, and the same entries are subtracted when they are
/// committed. So it is right whatever happened in between.
public struct UncommittedSize: Hashable, Sendable {
  /// The number of bytes, as `Entry.size` counts them.
  public private(set) var bytes = 0
  /// The entries after `committed` up to `last` are counted.
  private var committed: Index
  private var last: Index

  /// The size for a leader whose log is this one.
  public init(_ log: Log) {
    committed = log.commitIndex
    last = log.commitIndex
    update(from: log)
  }

  /// Counts what has been appended and committed since. A leader's log only grows, and it is not compacted beyond what
  /// is committed.
  public mutating func update(from log: Log) {
    // hole 7.6
    while last < log.last.index {
      last = last.next
      bytes += log[last].size
    }
    while committed < log.commitIndex {
      committed = committed.next
      bytes -= log[committed].size
    }
    // end of hole 7.6
  }

  /// Whether another command of `size` bytes may be appended. If all of the log is committed, any command may.
  public func admits(_ size: Int, limit: Int) -> Bool {
    // hole 7.7: return true
    bytes == 0 || bytes + size <= limit
    // end of hole 7.7
  }
}
