import Wire

/// A call to a process that hosts values, each of which is identified by a number.
package protocol HostCall: WireValue, Sendable, CustomStringConvertible {
  /// Returns the same call, but storing the resulting value under a different number.
  func storingResult(as number: Int) -> Self

  /// Summarizes the response to such a call.
  static func summary(of response: [UInt8]) -> String
}
