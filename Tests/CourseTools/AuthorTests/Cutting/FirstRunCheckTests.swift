import TestTraits
import Testing

@testable import author

@Suite("The check of a lesson's first run", .deadline)
struct FirstRunCheckTests {
  /// `passes` has the test's result in the untouched lab, and after each hole.
  private func problems(_ passes: [Bool]) -> [String] {
    FirstRunCheck(test: "A/a", holes: ["1.1", "1.3"], passes: passes).problems
  }

  @Test("the run must start to pass with the last of its holes, in the first half of the lab")
  func problems() {
    #expect(problems([false, false, true, true, true]) == [])
    #expect(problems([false, false, false, true, true]) == ["it does not pass with these holes"])
    #expect(problems([false, true, true, true, true]) == ["it passes before the last of them is filled"])
    #expect(problems([false, false, true, true]) == ["it needs more than half of the holes"])
  }
}
