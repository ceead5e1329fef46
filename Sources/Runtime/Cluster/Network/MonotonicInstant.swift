#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// A moment on the clock that never goes back, and that goes on while the machine sleeps.
///
/// It stands for `ContinuousClock.Instant`, and reads the same clock. To copy or compare one of those takes a call of
/// the runtime, and a process looks at all its deadlines in each round.
package struct MonotonicInstant: Comparable, Sendable {
  /// Since the machine has started.
  private let nanoseconds: Int64

  /// What the clock reads.
  package static var now: MonotonicInstant {
    var time = timespec()
    #if canImport(Darwin)
      clock_gettime(CLOCK_MONOTONIC_RAW, &time)
    #else
      clock_gettime(CLOCK_BOOTTIME, &time)
    #endif
    return MonotonicInstant(nanoseconds: Int64(time.tv_sec) * 1_000_000_000 + Int64(time.tv_nsec))
  }

  package func duration(to other: MonotonicInstant) -> Duration { .nanoseconds(other.nanoseconds - nanoseconds) }

  package static func < (one: MonotonicInstant, other: MonotonicInstant) -> Bool { one.nanoseconds < other.nanoseconds }

  package static func + (moment: MonotonicInstant, duration: Duration) -> MonotonicInstant {
    MonotonicInstant(nanoseconds: moment.nanoseconds + duration.nanoseconds)
  }

  package static func - (later: MonotonicInstant, earlier: MonotonicInstant) -> Duration { earlier.duration(to: later) }
}

/// The earlier of two deadlines. Nil stands for none.
func earlier(_ one: MonotonicInstant?, _ other: MonotonicInstant?) -> MonotonicInstant? {
  if let one, let other { min(one, other) } else { one ?? other }
}

extension Duration {
  /// Whole nanoseconds, of about a century at most: so many can be added to a moment.
  var nanoseconds: Int64 {
    // Almost all durations are some seconds at most. They need no division of 128 bits.
    if let attoseconds = Int64(exactly: attoseconds) { return attoseconds / 1_000_000_000 }
    let (seconds, attoseconds) = components
    let century: Int64 = 100 * 365 * 24 * 3600
    return max(-century, min(seconds, century)) * 1_000_000_000 + attoseconds / 1_000_000_000
  }
}
