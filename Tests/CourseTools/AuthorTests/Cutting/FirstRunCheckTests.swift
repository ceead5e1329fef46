import TestTraits
import Testing

@testable import author

/// A lesson's "first run" is the first test in which the student's servers work as a cluster. It needs only some of the
/// holes, which the lesson lists.
@Suite("The check of a lesson's first run", .deadline)
struct FirstRunCheckTests {
  /// `passes` has the test's outcomes: with both holes filled, without 1.1, and without 1.3.
  private func problems(_ passes: [Bool], holeCount: Int = 4) -> [String] {
    FirstRunCheck(test: "A/a", holes: ["1.1", "1.3"], holeCount: holeCount, passes: passes).problems
  }

  @Test("the holes must be sufficient, necessary, and at most half of all")
  func minimal() {
    // `trials` lists the sets of filled holes with which the test is tried.
    #expect(FirstRunCheck.trials(of: ["1.1", "1.3"]) == [["1.1", "1.3"], ["1.3"], ["1.1"]])
    #expect(problems([true, false, false]) == [])
    #expect(problems([false, false, false]) == ["it does not pass with these holes"])
    #expect(problems([true, false, true]) == ["it also passes without hole 1.3"])
    #expect(problems([true, false, false], holeCount: 3) == ["it needs more than half of the holes"])
  }
}
