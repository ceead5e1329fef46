import Checkers
import SuiteProtocol
import Synchronization

/// Checks that the code under test has reached a state that a component test's later failure messages take for granted.
///
/// It never changes whether a student's test passes. If the test fails afterward, the report has this explanation
/// instead of one that describes a state that never existed.
package func checkSetup(
  _ holds: @autoclosure () -> Bool, _ explanation: @autoclosure () -> String, file: StaticString = #filePath,
  line: Int = #line
) {
  guard let setup = SetupCheck.current, setup.mismatch == nil else { return }
  let counts = ExecutionCounts()
  let text = holds() ? nil : explanation()
  // Discard the code coverage of this check, so that the report does not name the getters that it called.
  counts.restore()
  guard let text else { return }
  let violation = Violation(.progress(.expectation), text, file: file, line: line)
  setup.firstMismatch.withLock { $0 = (violation, ExecutionHistory.current?.executed ?? []) }
}

/// Collects the first failed `checkSetup` of a component test.
final class SetupCheck: Sendable {
  @TaskLocal fileprivate static var current: SetupCheck?

  /// The failed check, and the code coverage of the steps that led to it.
  typealias Mismatch = (violation: Violation, executed: [Diagnosis.Execution])

  fileprivate let firstMismatch = Mutex<Mismatch?>(nil)

  var mismatch: Mismatch? { firstMismatch.withLock { $0 } }

  /// Runs a test. A failure after a mismatch keeps its rule and category, but describes the mismatch.
  ///
  /// - Parameter isStrict: whether a mismatch is a failure in itself, as it is for the reference solution.
  func run(isStrict: Bool = CodeOrigin.isReference, _ test: () throws -> Void) throws {
    do {
      try Self.$current.withValue(self, operation: test)
    } catch {
      guard let cause = mismatch?.violation else { throw error }
      var violation = Violation(
        Violation(error).check, "Your code failed during the test's setup. \(cause.explanation)")
      violation.site = cause.site
      throw violation
    }
    if isStrict, let mismatch { throw mismatch.violation }
  }
}
