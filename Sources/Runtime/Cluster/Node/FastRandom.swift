/// Random numbers for timers. A follower draws one for each request, and the system's would take a system call.
struct FastRandom: RandomNumberGenerator {
  private var counter = UInt64.random(in: 0 ... .max)

  mutating func next() -> UInt64 {
    counter &+= 1
    return UInt64(truncatingIfNeeded: counter.hashValue)
  }

  /// A duration that is drawn from a range, in whole nanoseconds.
  mutating func duration(in range: ClosedRange<Duration>) -> Duration {
    .nanoseconds(Int64.random(in: range.lowerBound.nanoseconds...range.upperBound.nanoseconds, using: &self))
  }
}
