/// A set of servers, stored as a 64-bit mask.
///
/// Unlike a `Set`, it iterates in ascending order, which keeps runs deterministic.
public struct ServerSet: Hashable, Sendable {
  /// The bit mask of the members. The lowest bit represents S1.
  public private(set) var bits: UInt64

  /// Creates a set from a bit mask in which the lowest bit represents S1.
  public init(bits: UInt64) {
    self.bits = bits
  }

  /// Creates an empty set.
  public init() {
    bits = 0
  }

  /// Creates the set of servers S1 through S`count`.
  ///
  /// - Precondition: `count` is in the range 0 to 64.
  public init(first count: Int) {
    precondition(0...64 ~= count, "a set must contain 0 to 64 servers, not \(count)")
    bits = count == 64 ? .max : (1 << UInt64(count)) - 1
  }

  /// The number of servers in the set.
  public var count: Int { bits.nonzeroBitCount }

  private static func bit(of server: ServerID) -> UInt64 { 1 << UInt64(server.number - 1) }
}

extension ServerSet: SetAlgebra {
  /// Whether the set is empty.
  public var isEmpty: Bool { bits == 0 }

  /// Returns whether the set contains the server.
  public func contains(_ server: ServerID) -> Bool { bits & Self.bit(of: server) != 0 }

  /// Returns the servers that are in either set.
  public func union(_ other: ServerSet) -> ServerSet { ServerSet(bits: bits | other.bits) }

  /// Returns the servers that are in both sets.
  public func intersection(_ other: ServerSet) -> ServerSet { ServerSet(bits: bits & other.bits) }

  /// Returns the servers that are in exactly one of the two sets.
  public func symmetricDifference(_ other: ServerSet) -> ServerSet { ServerSet(bits: bits ^ other.bits) }

  /// Returns the servers in this set that are not in `other`.
  public func subtracting(_ other: ServerSet) -> ServerSet { ServerSet(bits: bits & ~other.bits) }

  /// Inserts the server if it is not already a member.
  @discardableResult
  public mutating func insert(_ server: ServerID) -> (inserted: Bool, memberAfterInsert: ServerID) {
    let isNew = !contains(server)
    bits |= Self.bit(of: server)
    return (isNew, server)
  }

  /// Removes the server. Returns it if it was a member, and nil otherwise.
  @discardableResult
  public mutating func remove(_ server: ServerID) -> ServerID? {
    guard contains(server) else { return nil }
    bits &= ~Self.bit(of: server)
    return server
  }

  /// Inserts the server. Returns it if it was already a member, and nil otherwise.
  @discardableResult
  public mutating func update(with server: ServerID) -> ServerID? {
    insert(server).inserted ? nil : server
  }

  /// Adds the servers in `other`.
  public mutating func formUnion(_ other: ServerSet) { bits |= other.bits }

  /// Removes the servers that are not in `other`.
  public mutating func formIntersection(_ other: ServerSet) { bits &= other.bits }

  /// Keeps the servers that are in exactly one of the two sets.
  public mutating func formSymmetricDifference(_ other: ServerSet) { bits ^= other.bits }
}

extension ServerSet: Sequence {
  /// An iterator over the members in ascending order.
  public struct Iterator: IteratorProtocol {
    fileprivate var bits: UInt64

    /// Returns the next member, or nil if there are no more.
    public mutating func next() -> ServerID? {
      guard bits != 0 else { return nil }
      defer { bits &= bits - 1 }
      return ServerID(bits.trailingZeroBitCount + 1)
    }
  }

  /// Returns an iterator over the members in ascending order.
  public func makeIterator() -> Iterator { Iterator(bits: bits) }
}

extension ServerSet: CustomStringConvertible {
  /// The members in ascending order, as in `{S1, S3}`.
  public var description: String { "{" + map { $0.description }.joined(separator: ", ") + "}" }
}
