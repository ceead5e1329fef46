/// A cheap, seeded random number generator (SplitMix64). A follower restarts its election timer on every request from
/// the leader, and the system generator would make a system call each time.
package struct FastRandom: RandomNumberGenerator {
  private var state: UInt64

  package init(seed: UInt64 = .random(in: 0 ... .max)) { state = seed }

  package mutating func next() -> UInt64 {
    state &+= 0x9E37_79B9_7F4A_7C15
    var bits = (state ^ state >> 30) &* 0xBF58_476D_1CE4_E5B9
    bits = (bits ^ bits >> 27) &* 0x94D0_49BB_1331_11EB
    return bits ^ bits >> 31
  }

  /// Returns a random duration in a range, in whole nanoseconds.
  mutating func duration(in range: ClosedRange<Duration>) -> Duration {
    .nanoseconds(Int64.random(in: range.lowerBound.nanoseconds...range.upperBound.nanoseconds, using: &self))
  }
}
