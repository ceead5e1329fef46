import Foundation

/// An instant on a monotonic clock that keeps running while the machine sleeps.
///
/// It uses the same clock as `ContinuousClock.Instant`. That type needs a runtime call for each copy or comparison,
/// which is too slow for an event loop that checks every deadline in every round.
package struct MonotonicInstant: Comparable, Hashable, Sendable {
  /// The time since boot.
  private let nanoseconds: Int64

  /// The current instant.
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

  package static func + (instant: MonotonicInstant, duration: Duration) -> MonotonicInstant {
    MonotonicInstant(nanoseconds: instant.nanoseconds + duration.nanoseconds)
  }

  package static func - (later: MonotonicInstant, earlier: MonotonicInstant) -> Duration { earlier.duration(to: later) }
}

/// The earlier of two deadlines, where nil means no deadline.
package func earlier(_ one: MonotonicInstant?, _ other: MonotonicInstant?) -> MonotonicInstant? {
  if let one, let other { min(one, other) } else { one ?? other }
}

extension Duration {
  /// The duration in whole nanoseconds, clamped to about a century so that adding it to an instant cannot overflow.
  var nanoseconds: Int64 {
    // Fast path: durations of a few seconds or less need no 128-bit division.
    if let attoseconds = Int64(exactly: attoseconds) { return attoseconds / 1_000_000_000 }
    let (seconds, attoseconds) = components
    let century: Int64 = 100 * 365 * 24 * 3600
    return max(-century, min(seconds, century)) * 1_000_000_000 + attoseconds / 1_000_000_000
  }
}
