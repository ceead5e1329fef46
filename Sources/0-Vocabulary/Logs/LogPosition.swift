/// The term and index that identify a log entry.
///
/// If two logs contain an entry at the same position, they are identical through that entry (Log Matching, §5.3).
/// Positions are ordered by term and then by index, which is the "up-to-date" comparison from §5.4.1.
public struct LogPosition: Hashable, Comparable, Sendable {
  /// The term in which the entry was created.
  public let term: Term
  /// The entry's index in the log.
  public let index: Index

  /// Creates a position.
  public init(term: Term, index: Index) {
    self.term = term
    self.index = index
  }

  /// The position before the first entry, where an empty log ends.
  public static let origin = LogPosition(term: .zero, index: .zero)

  /// Returns whether a log that ends at `left` is less up-to-date than a log that ends at `right`.
  public static func < (left: LogPosition, right: LogPosition) -> Bool {
    left.term == right.term ? left.index < right.index : left.term < right.term
  }
}

extension LogPosition: CustomStringConvertible {
  /// The term and the index, as in `3.17`.
  public var description: String { "\(term).\(index)" }
}
