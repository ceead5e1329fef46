/// The sequence number of a request within a leader's term. A reply echoes the number of its request.
///
/// An RPC library would match replies to requests automatically. Here messages can be delayed, duplicated and
/// reordered. Without the number, a leader could mistake a stale reply for a current one. The number also reveals a
/// follower that has lost its disk, although that does not make it safe to rejoin (see `ServerID`).
public struct RequestNumber: Hashable, Comparable, Sendable {
  /// The number as an integer, starting at 0.
  public let number: UInt64

  /// Creates a request number.
  public init(_ number: UInt64) {
    self.number = number
  }

  /// The number of the first request.
  public static let zero = RequestNumber(0)

  /// The number of the next request.
  public var next: RequestNumber { RequestNumber(number + 1) }

  /// Orders requests from earliest to latest.
  public static func < (earlier: RequestNumber, later: RequestNumber) -> Bool { earlier.number < later.number }
}

extension RequestNumber: ExpressibleByIntegerLiteral {
  /// Creates a request number.
  public init(integerLiteral number: UInt64) { self.init(number) }
}

extension RequestNumber: CustomStringConvertible {
  /// The number in decimal.
  public var description: String { String(number) }
}
