/// A moment on the clock that never goes back, and that goes on while the machine sleeps.
///
/// It stands for `ContinuousClock.Instant`, whose size the compiler does not know. Every value that holds one of those
/// is laid out and copied by the runtime, and a process looks at all its deadlines in each round.
package struct Moment: Comparable, Sendable {
  private let sinceOrigin: Duration

  private static let origin = ContinuousClock.now

  /// What the clock reads.
  package static var now: Moment { Moment(sinceOrigin: origin.duration(to: .now)) }

  package func duration(to other: Moment) -> Duration { other.sinceOrigin - sinceOrigin }

  package static func < (one: Moment, other: Moment) -> Bool { one.sinceOrigin < other.sinceOrigin }

  package static func + (moment: Moment, duration: Duration) -> Moment {
    Moment(sinceOrigin: moment.sinceOrigin + duration)
  }

  package static func - (later: Moment, earlier: Moment) -> Duration { earlier.duration(to: later) }
}

/// The earlier of two deadlines. Nil stands for none.
func earlier(_ one: Moment?, _ other: Moment?) -> Moment? {
  if let one, let other { min(one, other) } else { one ?? other }
}

extension Duration {
  /// Whole nanoseconds.
  var nanoseconds: Int64 { components.seconds * 1_000_000_000 + components.attoseconds / 1_000_000_000 }
}
