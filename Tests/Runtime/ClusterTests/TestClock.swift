import Cluster
import Synchronization

/// A clock that the test advances manually.
final class TestClock: Sendable {
  private let time = Mutex((now: MonotonicInstant.now, pendingAdvance: Duration.zero))

  @Sendable func now() -> MonotonicInstant {
    time.withLock { time in
      let reading = time.now
      time.now = reading + time.pendingAdvance
      time.pendingAdvance = .zero
      return reading
    }
  }

  /// Advances the clock immediately.
  func advance(by duration: Duration) { time.withLock { $0.now = $0.now + duration } }

  /// Advances the clock after its next reading.
  func advanceAfterNextReading(by duration: Duration) { time.withLock { $0.pendingAdvance += duration } }
}
