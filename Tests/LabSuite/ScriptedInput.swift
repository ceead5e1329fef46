import Simulator
import SuiteProtocol
import Synchronization

/// Records the first input of a run that the test wrote in place of a server, a client or a disk.
///
/// A run without such input is *honest*. The simulator reports it, so a test declares nothing.
final class InputRecorder: Sendable {
  /// What the test wrote, and when.
  typealias Input = (description: String, time: Instant)

  @TaskLocal static var current: InputRecorder?

  private let test: String
  private let state = Mutex<Input?>(nil)

  init(test: String) { self.test = test }

  /// Whether the current run has had no such input so far.
  static var isHonest: Bool { current?.input == nil }

  /// Runs a scenario, and records its input.
  func run<Result>(_ scenario: () throws -> Result) rethrows -> Result {
    try Self.$current.withValue(self, operation: scenario)
  }

  /// Records input for the current run. Call it before the delivery, which may end the process.
  @Sendable static func record(_ description: String, at time: Instant = .start) {
    if let current, current.input == nil { current.input = (description, time) }
  }

  /// Explains the input that preceded a moment of the run, by default its end. Returns nil if the run was honest.
  func explanation(before moment: Instant? = nil) -> String? {
    guard let input, input.time <= moment ?? input.time else { return nil }
    return "The test wrote \(input.description). Your own cluster may never produce that, so only points are at stake."
  }

  fileprivate var input: Input? {
    get { state.withLock { $0 } }
    set {
      // In the grader, a run continues after its servers have crashed. Later input did not cause that crash.
      guard !TestedCode.hasCrashed, (newValue == nil) != (input == nil) else { return }
      state.withLock { $0 = newValue }
      EventStream.write(.scriptedInput(explanation()), of: test)
    }
  }
}

/// Runs a part of a test whose input does not affect the rest, because it goes to a copy of the cluster.
func withIsolatedInput<Result>(_ body: () -> Result) -> Result {
  let input = InputRecorder.current?.input
  defer { InputRecorder.current?.input = input }
  return body()
}
