/// Tells the requests of one leadership apart: a reply echoes the number of the request that it answers.
///
/// An RPC library matches replies to requests by itself. Here messages are delayed, duplicated and reordered, and a
/// follower can lose its disk and come back within the same term: without the number a leader could take an old reply
/// for a current one.
public struct RequestNumber: Hashable, Comparable, Sendable {
  /// How many requests the leadership sent before this one.
  public let number: UInt64

  /// The number of a request.
  public init(_ number: UInt64) {
    self.number = number
  }

  /// The number of the first request.
  public static let zero = RequestNumber(0)

  /// The number of the next request.
  public var next: RequestNumber { RequestNumber(number + 1) }

  /// Earlier requests come first.
  public static func < (earlier: RequestNumber, later: RequestNumber) -> Bool { earlier.number < later.number }
}

extension RequestNumber: ExpressibleByIntegerLiteral {
  /// The number of a request.
  public init(integerLiteral number: UInt64) { self.init(number) }
}

extension RequestNumber: CustomStringConvertible {
  /// The number alone.
  public var description: String { String(number) }
}
