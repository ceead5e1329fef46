/// The index of an entry in a log (§5.3). The first entry has index 1.
public struct Index: Hashable, Comparable, Sendable {
  /// The index as a number: how many entries a log that ends here has had.
  public let number: UInt64

  /// The index with this number.
  public init(_ number: UInt64) {
    self.number = number
  }

  /// The index before the first entry.
  public static let zero = Index(0)

  /// The index after this one.
  public var next: Index { Index(number + 1) }

  /// Lower indexes come first.
  public static func < (earlier: Index, later: Index) -> Bool { earlier.number < later.number }
}

extension Index: Strideable {
  /// How many entries there are from here to `other`.
  public func distance(to other: Index) -> Int { other.place - place }

  /// The index this many entries after this one.
  public func advanced(by places: Int) -> Index { Index(UInt64(place + places)) }
}

extension Index {
  /// The number, limited to what an array can have: an index from outside may be larger.
  public var place: Int { number > UInt64(Int.max) ? .max : Int(number) }
}

extension Index: ExpressibleByIntegerLiteral {
  /// The index with this number.
  public init(integerLiteral number: UInt64) { self.init(number) }
}

extension Index: CustomStringConvertible {
  /// The number alone.
  public var description: String { String(number) }
}
