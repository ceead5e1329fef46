import Cluster
import Foundation

/// Limits how often observers get a state, so that the resulting copies take a small share of the node's time.
///
/// While an observer holds a state, the next command copies each collection that it changes. That happens in some
/// later round of the event loop, so the most expensive round since is an estimate of its cost.
struct ObservationThrottle {
  private var lastDelivery: MonotonicInstant?
  private var maxRoundTime = Duration.zero

  private static let minInterval = Duration.milliseconds(20)
  /// The interval between two states, as a multiple of the cost of one.
  private static let costFactor = 20

  /// Whether any observer has received a state.
  var isObserved: Bool { lastDelivery != nil }

  /// The time until observers may get another state, or nil if they may now.
  func delay(at now: MonotonicInstant) -> Duration? {
    let next = lastDelivery.map { $0 + max(Self.minInterval, maxRoundTime * Self.costFactor) } ?? now
    return next > now ? next - now : nil
  }

  mutating func recordDelivery(at now: MonotonicInstant) {
    lastDelivery = now
    maxRoundTime = .zero
  }

  mutating func recordRound(costing time: Duration) { maxRoundTime = max(maxRoundTime, time) }

  /// The calling thread's processor time, which excludes waits and pauses.
  static var threadTime: Duration {
    var time = timespec()
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
    return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)
  }
}
