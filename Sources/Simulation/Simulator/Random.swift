/// The only source of randomness in a simulation. It uses SplitMix64 and yields the same sequence on every machine.
///
/// The sampling methods are implemented here because the standard library's algorithms may change between releases.
public struct Random: Hashable, Sendable {
  private var state: UInt64

  /// Creates a generator. The same seed always yields the same sequence.
  public init(seed: UInt64) {
    state = seed
  }

  /// Returns the next 64 random bits.
  public mutating func next() -> UInt64 {
    state &+= 0x9E37_79B9_7F4A_7C15
    var bits = state
    bits = (bits ^ (bits >> 30)) &* 0xBF58_476D_1CE4_E5B9
    bits = (bits ^ (bits >> 27)) &* 0x94D0_49BB_1331_11EB
    return bits ^ (bits >> 31)
  }

  /// Returns a random number in `0..<bound`. If `bound` is at most 1, returns 0 without advancing the generator.
  public mutating func below(_ bound: UInt64) -> UInt64 {
    bound > 1 ? next().multipliedFullWidth(by: bound).high : 0
  }

  /// Returns a random number in the range.
  public mutating func number(in range: ClosedRange<Int64>) -> Int64 {
    range.lowerBound + Int64(below(UInt64(range.upperBound - range.lowerBound) + 1))
  }

  /// Returns a random duration in the range, in nanoseconds.
  public mutating func nanoseconds(in range: ClosedRange<Duration>) -> Int64 {
    let minimum = range.lowerBound.nanoseconds
    return range.lowerBound == range.upperBound ? minimum : number(in: minimum...range.upperBound.nanoseconds)
  }

  /// Returns true with the given probability. Probabilities 0 and 1 do not advance the generator.
  public mutating func chance(_ probability: Double) -> Bool {
    guard probability > 0 else { return false }
    guard probability < 1 else { return true }
    return Double(next() >> 11) * 0x1p-53 < probability
  }

  /// Returns a random element, or nil if the array is empty.
  public mutating func element<Element>(of elements: [Element]) -> Element? {
    elements.isEmpty ? nil : elements[Int(below(UInt64(elements.count)))]
  }
}

extension Duration {
  /// The duration in whole nanoseconds.
  var nanoseconds: Int64 {
    let (seconds, attoseconds) = components
    return seconds * 1_000_000_000 + attoseconds / 1_000_000_000
  }
}
