import LabSuite
import Testing

/// Reports every test of a suite to `lab search` as a preset, or predefined search. The trait `Graded` does the
/// reporting, so a test without one gets `.exercise`, a `Graded` with no points, and no section of the paper.
struct Presets: SuiteTrait, TestTrait {
  let isRecursive = true

  func scopeProvider(for test: Test, testCase: Test.Case?) -> Graded? {
    testCase == nil || test.traits.contains { $0 is Graded } ? nil : .exercise("")
  }
}
