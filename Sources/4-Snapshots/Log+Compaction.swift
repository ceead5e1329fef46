import LogReplication
import Vocabulary

// A log without its beginning (§7, Figure 12).
//
// A compacted log still knows the position before its first entry, its base: the consistency check of the first entry
// needs it, and so does a vote when the log holds no entry. Everything before the base is committed, so every later
// leader has it too.

extension Log {
  /// Discards the entries up to `index`, which a snapshot replaces.
  ///
  /// The entry at `index` is committed, and the log holds it or has it as its base. All entries after it stay, and so
  /// does the commit index.
  public mutating func compact(through index: Index) {
    assert(index <= commitIndex, "the entry at \(index) would be discarded, and is not committed")
    // hole 4.1
    guard let term = term(at: index) else { return }
    let kept = entries[base.index.distance(to: index)...]
    self = Log(Array(kept), after: LogPosition(term: term, index: index), commitIndex: commitIndex)
    // end of hole 4.1
  }
}

extension AppendEntries {
  /// The request without the entries up to a log's base.
  ///
  /// A late request may begin before the base. That is no conflict: its entries up to there are committed, in this
  /// log as in the leader's. The entries after the base are handled as always.
  public func trimmed(to base: LogPosition) -> AppendEntries {
    // hole 4.2: return self
    guard previous.index < base.index else { return self }
    let rest = entries.dropFirst(previous.index.distance(to: base.index))
    return AppendEntries(
      term: term, number: number, previous: base, entries: Array(rest), commitIndex: commitIndex)
    // end of hole 4.2
  }
}
