import Checkers
import SuiteProtocol
import Synchronization

/// Input that a test wrote in place of a peer, a client or the host.
///
/// A student's server only ever exchanges messages with that student's other servers. Input is *foreign* if they may
/// never produce it. Whatever follows foreign input is no evidence against such a cluster, so every failure counts as a
/// convention.
struct ScriptedInput: Sendable {
  /// What the test wrote, for the student's failure report.
  let explanation: String
  let isForeign: Bool

  /// Describes foreign input. `description` completes the sentence "The test used …".
  static func foreign(_ description: String) -> ScriptedInput {
    ScriptedInput(
      explanation: """
        The test used \(description). Your own cluster may never produce that, so this test checks a convention.
        """, isForeign: true)
  }
}

/// Records the input that decides how a run's failure is reported: the first foreign input, or else the latest one.
final class InputRecorder: Sendable {
  @TaskLocal static var current: InputRecorder?

  private let test: String
  private let state = Mutex<ScriptedInput?>(nil)

  init(test: String) { self.test = test }

  /// Runs a scenario, and records its input.
  func run<Result>(_ scenario: () throws -> Result) rethrows -> Result {
    try Self.$current.withValue(self, operation: scenario)
  }

  /// Records input. Call it before the delivery, which may end the process.
  func record(_ input: ScriptedInput) {
    if self.input?.isForeign != true { self.input = input }
  }

  /// Returns a violation with the input that preceded it, in the category that this input allows.
  func attribute(_ original: Violation) -> Violation {
    guard let input, input.isForeign || original.category == .safety else { return original }
    var violation = original
    violation.scriptedInput = input.explanation
    if input.isForeign { violation.category = .convention }
    return violation
  }

  fileprivate var input: ScriptedInput? {
    get { state.withLock { $0 } }
    set {
      // In the grader, a run continues after its servers have crashed. Later input did not cause that crash.
      guard !TestedCode.hasCrashed else { return }
      if (newValue?.isForeign == true) != (input?.isForeign == true) {
        EventStream.write(.foreignInput(newValue?.isForeign == true ? newValue?.explanation : nil), of: test)
      }
      state.withLock { $0 = newValue }
    }
  }
}

/// Declares that the rest of the run uses input that a working cluster may never produce. Any later failure counts as a
/// convention, even a trap. `CheckedCluster.inject` does this by itself.
///
/// - Parameter description: completes the sentence "The test used …".
package func useForeignInput(_ description: String) { InputRecorder.current?.record(.foreign(description)) }

/// Runs a part of a test whose input does not affect the rest, for example because it goes to a copy of the cluster.
package func withIsolatedInput<Result>(_ body: () throws -> Result) rethrows -> Result {
  let input = InputRecorder.current?.input
  let result = try body()
  InputRecorder.current?.input = input
  return result
}
