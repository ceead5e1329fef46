import Vocabulary

/// A run-length encoding of the terms in a log: the first index of each term, and the last index of the log.
///
/// It stands in for the saved log when that is compared with the server's current log, so there is no need to keep a
/// second copy of the entries. The two logs satisfy the Log Matching Property (§5.3).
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
  /// Either log may be the longer one. This runs after every event, and the logs can be very long, so it examines only
  /// a few entries (§5.3).
  public func agreement(with entries: [Entry]) -> Index {
    let start = base.index
    let end = min(last, start.advanced(by: entries.count))
    // By Log Matching, logs that have the same term at an index are identical up to that index. They therefore agree
    // at every index up to some point, and at none after it.
    func agree(at index: Index) -> Bool {
      index == start || term(at: index) == entries[start.distance(to: index) - 1].term
    }
    // Fast path: one log is a prefix of the other, as after an append.
    guard !agree(at: end) else { return end }
    // Binary search for that point. The logs always agree at `same`, and never at `different`.
    var same = start
    var different = end
    while same.next < different {
      let middle = same.advanced(by: same.distance(to: different) / 2)
      if agree(at: middle) { same = middle } else { different = middle }
    }
    return same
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
