/// A point in simulated time, with nanosecond resolution. It is unrelated to any real clock.
public struct Instant: Hashable, Comparable, Sendable {
  /// Nanoseconds since the run began.
  public let nanoseconds: Int64

  init(nanoseconds: Int64) {
    self.nanoseconds = nanoseconds
  }

  /// The start of a run.
  public static let start = Instant(nanoseconds: 0)
  /// A time more than a century after the start, which no run reaches.
  public static let distantFuture = Instant(nanoseconds: .max / 2)
  /// A sentinel that is later than any event.
  static let never = Instant(nanoseconds: .max)

  /// Returns the time elapsed since `earlier`.
  public func duration(since earlier: Instant) -> Duration {
    .nanoseconds(nanoseconds - earlier.nanoseconds)
  }

  /// Returns the instant that is `duration` later.
  public static func + (instant: Instant, duration: Duration) -> Instant {
    Instant(nanoseconds: instant.nanoseconds + duration.nanoseconds)
  }

  /// Returns the instant that is this many nanoseconds later.
  func later(by nanoseconds: Int64) -> Instant {
    Instant(nanoseconds: self.nanoseconds + nanoseconds)
  }

  /// Orders instants chronologically.
  public static func < (earlier: Instant, later: Instant) -> Bool { earlier.nanoseconds < later.nanoseconds }
}

extension Instant: CustomStringConvertible {
  /// The milliseconds since the run began, with three decimals, such as `151.204`.
  public var description: String {
    let (milliseconds, rest) = nanoseconds.quotientAndRemainder(dividingBy: 1_000_000)
    let microseconds = String(rest / 1000)
    return "\(milliseconds)." + String(repeating: "0", count: 3 - microseconds.count) + microseconds
  }
}
