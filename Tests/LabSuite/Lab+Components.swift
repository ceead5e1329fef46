import Checkers
import Holes
import SuiteProtocol
import Testing

extension Lab {
  /// Runs a component test, which needs no simulation.
  public func inspect(at location: SourceLocation = #_sourceLocation, _ checks: () throws -> Void) {
    inspect(at: location, checks) {}
  }

  /// Runs a component test that needs several holes, and can already find mistakes in the earlier ones.
  ///
  /// - Parameter partialChecks: the checks to run if `checks` has reached an open hole. They count only if they
  ///   fail without reaching one. An `ExhaustiveCheck` among them skips the calls that do.
  package func inspect(
    at location: SourceLocation = #_sourceLocation, _ checks: () throws -> Void,
    whileOpen partialChecks: () throws -> Void
  ) {
    CodeOrigin.announce(lesson)
    CheckSite.recordCallers()
    let test = Test.current?.shortName ?? "?"
    // `.direct` stands in for the run of a test that has no simulation.
    EventStream.write(.run(.direct), of: test)
    // Components cannot be called directly when the code under test runs in another process.
    guard !TestedCode.isRemote else { return }
    let fullRun = outcome(of: checks, in: test)
    reportOutput(fullRun.evidence.printed, of: test)
    guard let violation = fullRun.violation else { return }
    let reachedHole = !Holes.reached.isEmpty
    fail(test, .direct, violation, failingSeeds: [], seedCount: 1, with: fullRun.evidence, at: location)
    guard reachedHole else { return }

    let partialRun = PartialRun.$isActive.withValue(true) { outcome(of: partialChecks, in: test) }
    guard let partialViolation = partialRun.violation, Holes.reached.isEmpty else { return Holes.forget() }
    fail(test, .direct, partialViolation, failingSeeds: [], seedCount: 1, with: partialRun.evidence, at: location)
  }

  /// Runs the checks, and returns their violation, if any, with the evidence for its report.
  private func outcome(of checks: () throws -> Void, in test: String) -> (violation: Violation?, evidence: Evidence) {
    let executionHistory = ExecutionHistory()
    let setup = SetupCheck()
    let (violation, printed) = OutputCapture.collect { () -> Violation? in
      do {
        try executionHistory.recordingChecks {
          try Watchdog.shared.watch(test) { try setup.run { try throwingFailedExpectations(checks) } }
        }
        return openHoleViolation
      } catch {
        // There is no cluster that could come to harm.
        var violation = Violation(error)
        if violation.category == .safety { violation.category = .rule }
        return violation
      }
    }
    let executed = violation == nil ? [] : setup.mismatch?.executed ?? executionHistory.executed
    return (violation, Evidence(printed: printed, executed: executed))
  }
}

/// The run of a component test's `whileOpen` checks.
enum PartialRun {
  @TaskLocal static var isActive = false

  /// Whether such a run is under way and has reached an open hole.
  static var hasReachedHole: Bool { isActive && !Holes.reached.isEmpty }
}
