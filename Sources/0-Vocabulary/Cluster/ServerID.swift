/// The identifier of a server: the paper's S1, S2, S3 …
///
/// Identifiers are small, so that a set of servers is a word of bits (`ServerSet`).
public struct ServerID: Hashable, Comparable, Sendable {
  /// The numbers that a server can have.
  public static let allowedNumbers = 1...64

  private let bit: UInt8

  /// The server's number, one of `allowedNumbers`.
  public var number: Int { Int(bit) + 1 }

  /// The server with this number, or nil if it is not one of `allowedNumbers`.
  public init?(exactly number: Int) {
    guard Self.allowedNumbers.contains(number) else { return nil }
    bit = UInt8(number - 1)
  }

  /// The server with this number.
  ///
  /// - Precondition: the number is one of `allowedNumbers`. Numbers from outside go through `init(exactly:)`.
  public init(_ number: Int) {
    precondition(Self.allowedNumbers.contains(number), "a server number must be 1 to 64, not \(number)")
    bit = UInt8(number - 1)
  }

  /// S1 comes before S2.
  public static func < (left: ServerID, right: ServerID) -> Bool { left.bit < right.bit }
}

extension ServerID: ExpressibleByIntegerLiteral {
  /// The server with this number.
  public init(integerLiteral number: Int) { self.init(number) }
}

extension ServerID: CustomStringConvertible {
  /// The paper's name: `S3`.
  public var description: String { "S\(number)" }
}
