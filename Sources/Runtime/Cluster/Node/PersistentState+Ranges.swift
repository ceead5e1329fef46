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
