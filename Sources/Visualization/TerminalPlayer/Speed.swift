/// The speed of simulated time relative to real time.
package struct Speed: Hashable, Sendable {
  /// Simulated seconds per real second.
  package let factor: Double

  /// The default: slow enough to see a message in flight, and fast enough to finish the demo in a minute.
  package static let standard = Speed(factor: 0.1)
  package static let validRange = 0.0001...1000.0

  /// The speeds that the keys `+` and `-` choose from.
  private static let steps = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10]

  var faster: Speed { Self.steps.first { $0 > factor * 1.01 }.map { Speed(factor: $0) } ?? self }

  var slower: Speed { Self.steps.last { $0 < factor * 0.99 }.map { Speed(factor: $0) } ?? self }
}

extension Speed {
  /// Parses a speed such as `2`, `0.1` or `1/10`. Returns nil if the text is invalid or out of range.
  package init?(parsing text: String) {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false).map { Double($0) }
    guard let first = parts[0], parts.count <= 2, let second = parts.count == 2 ? parts[1] : 1, second > 0 else {
      return nil
    }
    guard Self.validRange.contains(first / second) else { return nil }
    self.init(factor: first / second)
  }
}

extension Speed: CustomStringConvertible {
  /// A fraction for speeds below real time, and a multiple otherwise.
  package var description: String {
    let whole = (factor < 1 ? 1 / factor : factor).rounded()
    guard abs((factor < 1 ? 1 / factor : factor) - whole) < 0.005 * whole else {
      return "\((factor * 1000).rounded() / 1000)"
    }
    return factor < 1 ? "1/\(Int(whole))" : "\(Int(whole))"
  }
}
