import Vocabulary

extension PersistentState {
  /// The entries in a range of indexes, as far as the log contains them.
  func entries(after start: Index, through end: Index) -> ArraySlice<Entry> {
    entries.prefix(max(0, base.index.distance(to: end))).dropFirst(max(0, base.index.distance(to: start)))
  }

  /// The total size of those entries. Counting stops once it exceeds `limit`.
  func size(after start: Index, through end: Index, limit: Int = .max) -> Int {
    var size = 0
    for entry in entries(after: start, through: end) {
      size += entry.size
      if size > limit { break }
    }
    return size
  }
}

/// The size of a growing log, of which only the new entries are counted again.
struct LogSize {
  private var known = (bytes: 0, base: Index.zero, through: LogPosition.origin)

  /// Returns the size of the entries through `end`.
  mutating func update(_ log: PersistentState, through end: Index) -> Int {
    if known.base != log.base.index || known.through.index > end
      || log.position(at: known.through.index) != known.through
    {
      known = (0, log.base.index, log.base)
    }
    known.bytes += log.size(after: known.through.index, through: end)
    known.through = log.position(at: end) ?? known.through
    return known.bytes
  }
}
