/// The identifier of a client: C1, C2, C3 and so on.
///
/// Unlike servers, clients belong to no configuration and have no term. There is no limit on their number.
public struct ClientID: Hashable, Comparable, Sendable {
  /// The client's number, starting at 1.
  public let number: Int

  /// Creates the identifier with the given number.
  ///
  /// - Precondition: `number` is at least 1.
  public init(_ number: Int) {
    precondition(number >= 1, "a client number must be at least 1, not \(number)")
    self.number = number
  }

  /// Orders identifiers by number.
  public static func < (left: ClientID, right: ClientID) -> Bool { left.number < right.number }
}

extension ClientID: ExpressibleByIntegerLiteral {
  /// Creates the identifier with the given number.
  public init(integerLiteral number: Int) { self.init(number) }
}

extension ClientID: CustomStringConvertible {
  /// The client's name, such as `C3`.
  public var description: String { "C\(number)" }
}
