import Cluster
import Synchronization

/// A clock that goes on when it is told to.
final class TestClock: Sendable {
  private let time = Mutex((now: MonotonicInstant.now, jump: Duration.zero))

  @Sendable func now() -> MonotonicInstant {
    time.withLock { time in
      defer { (time.now, time.jump) = (time.now + time.jump, .zero) }
      return time.now
    }
  }

  /// Goes on at once.
  func advance(by duration: Duration) { time.withLock { $0.now = $0.now + duration } }

  /// Goes on when it has been read once more.
  func advanceAfterNextReading(by duration: Duration) { time.withLock { $0.jump += duration } }
}
