/// Converts real clock readings into simulated time.
package struct Pace: Hashable, Sendable {
  package var speed = Speed.standard
  package var isPaused = false
  private var lastReading: Duration?

  /// A longer gap between two readings means that the process was suspended, so the excess is ignored.
  static let maxGap = Duration.milliseconds(200)

  package init(speed: Speed = .standard, isPaused: Bool = false) {
    self.speed = speed
    self.isPaused = isPaused
  }

  /// Returns the simulated time that corresponds to the real time since the last reading.
  package mutating func advance(to reading: Duration) -> Duration {
    defer { lastReading = reading }
    guard let lastReading, !isPaused, reading > lastReading else { return .zero }
    return min(reading - lastReading, Self.maxGap) * speed.factor
  }
}
