import Vocabulary

/// Divides the entries that a prepared journal lacks into steps, one for each round of the event loop.
///
/// A step has as many bytes as the log has gained since the previous one, plus `gain`. The remainder therefore shrinks
/// under any load, and no step depends on how long the snapshot took.
struct JournalTail {
  /// The last entry in the prepared journal.
  private var copied: Index
  /// The end of the log at the previous step.
  private var previousEnd: Index?

  static let gain = 1 << 20

  /// Starts with a journal that contains only a snapshot through `base`.
  init(after base: Index) { copied = base }

  /// Returns the last index of the next step, or nil if the remaining entries fit in a final one.
  mutating func nextStep(in log: PersistentState) -> Index? {
    let end = log.last.index
    var budget = Self.gain + log.size(after: previousEnd ?? end, through: end)
    previousEnd = end
    copied = min(copied, end)
    let count = log.entries(after: copied, through: end).prefix { entry in
      defer { budget -= entry.size }
      return budget > 0
    }.count
    guard copied.advanced(by: count) < end else { return nil }
    copied = copied.advanced(by: count)
    return copied
  }
}
