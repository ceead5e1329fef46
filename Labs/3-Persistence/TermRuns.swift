import Holes
import Vocabulary

/// A run-length encoding of the terms in a log: the first index of each term, and the last index of the log.
///
/// By the Log Matching Property (§5.3), two logs that have the same term at an index are identical up to that index.
/// The terms alone therefore show how much of the saved log matches the server's current log, and there is no need to
/// keep a second copy of the entries.
public struct TermRuns: Hashable, Sendable {
  private struct Run: Hashable, Sendable {
    let term: Term
    let first: Index
  }

  private var runs: [Run] = []
  /// The position just before the first entry.
  public let base: LogPosition
  /// The last index of the log.
  public private(set) var last: Index

  /// Encodes the terms of a log that contains `entries` after `base`.
  public init(of entries: [Entry] = [], after base: LogPosition = .origin) {
    self.base = base
    last = base.index
    append(entries[...])
  }

  /// Returns the highest index at which this log matches another log, which contains `entries` after the same base. If
  /// no entry matches, the result is the index of the base.
  ///
  /// Usually the other log is unchanged or has only grown, so the last index that both logs contain is compared first.
  /// If the terms differ there, a binary search finds the last match.
  public func agreement(with entries: [Entry]) -> Index {
    return hole("3.1", base.index)
  }

  /// Returns the term of the entry at `index`, or nil if the log has no entry there.
  public func term(at index: Index) -> Term? {
    index <= last ? runs.last { $0.first <= index }?.term : nil
  }

  /// Extends the log with `entries`.
  public mutating func append(_ entries: ArraySlice<Entry>) {
    for entry in entries {
      last = last.next
      if runs.last?.term != entry.term { runs.append(Run(term: entry.term, first: last)) }
    }
  }

  /// Removes all entries after `index`.
  public mutating func truncate(after index: Index) {
    last = min(last, index)
    while let run = runs.last, run.first > last { runs.removeLast() }
  }
}
