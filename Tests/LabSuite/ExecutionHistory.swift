import Checkers
import Synchronization

/// Records which code ran in each of a run's last steps.
///
/// A step of a simulation is an event. A step of a component test consists of the calls between two checks.
final class ExecutionHistory: Sendable {
  private static let maxSteps = 40
  /// The history of the component test that is running. Tests run serially whenever there are code coverage counters.
  nonisolated(unsafe) private(set) static var current: ExecutionHistory?

  /// The code coverage counters at the start of the run, and at the start of each of its last steps.
  private let readings = Mutex([ExecutionCounts()])

  /// Starts a new step, unless no code has run in the current one.
  func startStep() {
    readings.withLock { readings in
      guard readings.last?.isCurrent == false else { return }
      readings.append(ExecutionCounts())
      if readings.count > Self.maxSteps { readings.remove(at: 1) }
    }
  }

  /// Discards what has run so far.
  func restart() { readings.withLock { $0 = [ExecutionCounts()] } }

  /// The counters that each step incremented, latest first. The last element includes all earlier steps.
  var steps: [[Int]] {
    let readings = readings.withLock { $0 } + [ExecutionCounts()]
    return zip(readings, readings.dropFirst()).map { $0.increased(until: $1) }.filter { !$0.isEmpty }.reversed()
  }

  /// Runs a component test, and starts a new step after each check that passes.
  func recordingChecks(_ body: () throws -> Void) rethrows {
    guard ExecutionCounts.areAvailable else { return try body() }
    Self.current = self
    CheckHooks.passed = startStep
    defer {
      Self.current = nil
      CheckHooks.passed = nil
    }
    try body()
  }
}
