/// The identifier of a server: S1, S2, S3 and so on, as in the paper.
///
/// An identifier stands for a server *and its disk*. Never reuse one after that disk is lost: the other servers rely on
/// the votes and acknowledgments that it recorded, so committed entries could be lost (thesis §3.8).
///
/// There are at most 64 identifiers, so that a `ServerSet` fits in one machine word.
public struct ServerID: Hashable, Comparable, Sendable {
  /// The range of valid server numbers.
  public static let allowedNumbers = 1...64

  private let bit: UInt8

  /// The server's number, within `allowedNumbers`.
  public var number: Int { Int(bit) + 1 }

  /// Creates an identifier, or returns nil if `number` is outside `allowedNumbers`.
  public init?(exactly number: Int) {
    guard Self.allowedNumbers.contains(number) else { return nil }
    bit = UInt8(number - 1)
  }

  /// Creates the identifier with the given number.
  ///
  /// - Precondition: `number` is in `allowedNumbers`. Use `init(exactly:)` for untrusted input.
  public init(_ number: Int) {
    precondition(Self.allowedNumbers.contains(number), "a server number must be 1 to 64, not \(number)")
    bit = UInt8(number - 1)
  }

  /// Orders identifiers by number.
  public static func < (left: ServerID, right: ServerID) -> Bool { left.bit < right.bit }
}

extension ServerID: ExpressibleByIntegerLiteral {
  /// Creates the identifier with the given number.
  public init(integerLiteral number: Int) { self.init(number) }
}

extension ServerID: CustomStringConvertible {
  /// The server's name, such as `S3`.
  public var description: String { "S\(number)" }
}
