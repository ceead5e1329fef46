/// A client of a service: C1, C2, C3 …
///
/// Clients are not servers: they are in no configuration, have no term, and there can be any number of them.
public struct ClientID: Hashable, Comparable, Sendable {
  /// The client's number, 1 or more.
  public let number: Int

  /// The client with this number.
  ///
  /// - Precondition: the number is 1 or more.
  public init(_ number: Int) {
    precondition(number >= 1, "a client number must be at least 1, not \(number)")
    self.number = number
  }

  /// C1 comes before C2.
  public static func < (left: ClientID, right: ClientID) -> Bool { left.number < right.number }
}

extension ClientID: ExpressibleByIntegerLiteral {
  /// The client with this number.
  public init(integerLiteral number: Int) { self.init(number) }
}

extension ClientID: CustomStringConvertible {
  /// The name, as in `C3`.
  public var description: String { "C\(number)" }
}
