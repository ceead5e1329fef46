/// Measures the time for which processes are responsible: their CPU time, and the time during which all of them sleep.
/// Every time limit that can affect a mark uses this clock.
///
/// It does not advance while the processes wait for a CPU or the disk, or are stopped, so a busy machine cannot fail
/// a correct solution. It advances only when it is sampled, and never faster than real time.
package struct ActivityClock: Sendable {
  /// The minimum time between two samples. It is much longer than the resolution of CPU time.
  package static let interval = Duration.milliseconds(100)
  /// The most that one sample can add. After a longer gap, the observer was stalled too, and a paused virtual machine
  /// may report the gap as CPU time.
  private static let maxStep = Duration.milliseconds(500)

  package private(set) var elapsed = Duration.zero
  /// For how long one of the processes has been stalled without a break.
  package private(set) var stalled = Duration.zero
  private var lastSample: ContinuousClock.Instant
  private var lastProcessorTime: Duration?

  package init(start: ContinuousClock.Instant = .now) { lastSample = start }

  /// The time from which `sample` has an effect.
  package var nextSample: ContinuousClock.Instant { lastSample + Self.interval }

  /// Advances the clock, if a sample is due.
  ///
  /// - Parameter countsSleep: false if the processes may be waiting for one that is not among them.
  package mutating func sample(_ processes: [ProcessStatus], countsSleep: Bool = true) {
    guard nextSample <= .now else { return }
    advance(to: .now, processorTime: processes.reduce(.zero) { $0 + $1.processorTime }) {
      countsSleep ? processes.map { $0.state() }.max() ?? .sleeping : .runnable
    }
  }

  /// Advances the clock, given the total CPU time so far. The state is read only if the processes were mostly idle.
  mutating func advance(to now: ContinuousClock.Instant, processorTime: Duration, state: () -> ProcessStatus.State) {
    let step = min(now - lastSample, Self.maxStep)
    let used = min(step, max(.zero, processorTime - (lastProcessorTime ?? processorTime)))
    let state = used > step / 2 ? .runnable : state()
    elapsed += state == .sleeping ? step : used
    stalled = state == .stalled ? stalled + step : .zero
    lastSample = now
    lastProcessorTime = processorTime
  }
}
