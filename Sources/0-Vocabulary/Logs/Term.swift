/// Raft's logical clock. Each term begins with an election (§5.1).
///
/// Terms are consecutive integers. A new server starts in term 0, which never has a leader.
public struct Term: Hashable, Comparable, Sendable {
  /// The term as an integer.
  public let number: UInt64

  /// Creates a term.
  public init(_ number: UInt64) {
    self.number = number
  }

  /// The term before the first election.
  public static let zero = Term(0)

  /// The term of the next election.
  public var next: Term { Term(number + 1) }

  /// Orders terms from oldest to newest.
  public static func < (older: Term, newer: Term) -> Bool { older.number < newer.number }
}

extension Term: ExpressibleByIntegerLiteral {
  /// Creates a term.
  public init(integerLiteral number: UInt64) { self.init(number) }
}

extension Term: CustomStringConvertible {
  /// The term in decimal.
  public var description: String { String(number) }
}
