import TestTraits
import Testing

@testable import author

@Suite("The check of a lesson's first run", .deadline)
struct FirstRunCheckTests {
  /// `passes` has the outcomes of the trials: with both holes filled, without 1.1, and without 1.3.
  private func problems(_ passes: [Bool], holeCount: Int = 4) -> [String] {
    FirstRunCheck(test: "A/a", holes: ["1.1", "1.3"], holeCount: holeCount, passes: passes).problems
  }

  @Test("the holes must be sufficient, necessary, and at most half of all")
  func minimal() {
    #expect(FirstRunCheck.trials(of: ["1.1", "1.3"]) == [["1.1", "1.3"], ["1.3"], ["1.1"]])
    #expect(problems([true, false, false]) == [])
    #expect(problems([false, false, false]) == ["it does not pass with these holes"])
    #expect(problems([true, false, true]) == ["it also passes without hole 1.3"])
    #expect(problems([true, false, false], holeCount: 3) == ["it needs more than half of the holes"])
  }
}
