import LabSuite
import Testing

/// Reports every test of a suite to `lab search`, including those that name no section with `.exercise`.
struct Presets: SuiteTrait, TestTrait {
  let isRecursive = true

  func scopeProvider(for test: Test, testCase: Test.Case?) -> Graded? {
    testCase == nil || test.traits.contains { $0 is Graded } ? nil : .exercise("")
  }
}
