import Checkers
import SuiteProtocol
import Synchronization

/// Records which code a component test runs. A *step* of the test consists of the calls between two checks.
final class ExecutionHistory: Sendable {
  /// The history of the component test that is running. Tests run serially whenever there are code coverage counters.
  nonisolated(unsafe) private(set) static var current: ExecutionHistory?

  /// The code coverage counters at the start of the test, and at the start of its last two steps.
  private let readings = Mutex([ExecutionCounts()])

  /// Starts a new step, unless no code has run in the current one.
  func startStep() {
    readings.withLock { readings in
      guard readings.last?.isCurrent == false else { return }
      readings.append(ExecutionCounts())
      if readings.count > 3 { readings.remove(at: 1) }
    }
  }

  /// Discards what has run so far.
  func restart() { readings.withLock { $0 = [ExecutionCounts()] } }

  /// What the latest step ran, and what the whole test did.
  var executed: [Diagnosis.Execution] {
    let readings = readings.withLock { $0 }
    let stepStart = readings.last { !$0.isCurrent } ?? readings[0]
    return [.init(.check, stepStart.increased), .init(.test, readings[0].increased)]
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
