/// The index of an entry in a log (§5.3). The first entry has index 1.
public struct Index: Hashable, Comparable, Sendable {
  /// The index as an integer.
  public let number: UInt64

  /// Creates an index.
  public init(_ number: UInt64) {
    self.number = number
  }

  /// The index before the first entry.
  public static let zero = Index(0)

  /// The index after this one.
  public var next: Index { Index(number + 1) }

  /// Orders indexes from lowest to highest.
  public static func < (earlier: Index, later: Index) -> Bool { earlier.number < later.number }
}

extension Index: Strideable {
  /// Returns the number of entries from this index to `other`.
  public func distance(to other: Index) -> Int { other.intValue - intValue }

  /// Returns the index that is `distance` entries after this one.
  public func advanced(by distance: Int) -> Index { Index(UInt64(intValue + distance)) }
}

extension Index {
  /// The index as an `Int`, clamped to `Int.max` because an index from untrusted input may be larger.
  public var intValue: Int { number > UInt64(Int.max) ? .max : Int(number) }
}

extension Index: ExpressibleByIntegerLiteral {
  /// Creates an index.
  public init(integerLiteral number: UInt64) { self.init(number) }
}

extension Index: CustomStringConvertible {
  /// The index in decimal.
  public var description: String { String(number) }
}
