/// A cheap random number generator for timeouts. A follower restarts its election timer on every request from the
/// leader, and the system generator would make a system call each time.
struct FastRandom: RandomNumberGenerator {
  private var counter = UInt64.random(in: 0 ... .max)

  mutating func next() -> UInt64 {
    counter &+= 1
    return UInt64(truncatingIfNeeded: counter.hashValue)
  }

  /// Returns a random duration in a range, in whole nanoseconds.
  mutating func duration(in range: ClosedRange<Duration>) -> Duration {
    .nanoseconds(Int64.random(in: range.lowerBound.nanoseconds...range.upperBound.nanoseconds, using: &self))
  }
}
