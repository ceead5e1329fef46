import TestTraits
import Testing

@testable import Course
@testable import author

@Suite("The effect of filling a hole", .deadline)
struct LabStepTests {
  /// The step that fills hole 2.1, for which the handout lists the tests `a` and `b`.
  private func step(from passingBefore: Set<String>, to passingAfter: Set<String>) -> LabStep {
    func results(_ passing: Set<String>) -> [TestResult] {
      ["a", "b", "c"].map { name in
        let termination = passing.contains(name) ? nil : Termination(kind: .trapped, reason: "")
        return TestResult(test: "Logs/\(name)", title: "", points: 1, section: "", termination: termination)
      }
    }
    let handout = "| 2.10 | `Log` | `Logs/c` |\r\n| 2.1 | `Log` | `Logs/a`, `b` |\r\n"
    return LabStep(filling: "2.1", from: results(passingBefore), to: results(passingAfter), in: handout)
  }

  @Test("filling a hole must make at least one test pass, including those that the handout lists")
  func verdicts() {
    #expect(step(from: [], to: ["a", "b"]).isSuccess)
    #expect(!step(from: ["a", "b"], to: ["a", "b"]).isSuccess)
    #expect(
      step(from: [], to: ["a"]).text == "2.1   Logs/a\n      Logs/b still fails, but the handout lists it for this hole"
    )
  }

  @Test(
    "the mark starts at 0, never falls, and gives partial credit",
    arguments: [([0, 17, 34, 100], 0), ([1, 17, 34, 100], 1), ([0, 16, 34, 100], 1), ([0, 70, 60, 100], 1)])
  func progression(marks: [Int], problemCount: Int) {
    #expect(
      // `marks` has the starter's mark, and then the mark after each hole is filled. `marksWithTrap` has, for each
      // hole, the mark if the earlier ones are filled and this one crashes.
      MarkProgression(holes: ["1.1", "1.2", "1.3"], marks: marks, marksWithTrap: [0, 0, 0]).problems.count
        == problemCount)
  }

  @Test("a trap must not raise the mark, and no test may report a violation in correct code")
  func unfairVerdicts() {
    let marks = MarkProgression(
      holes: ["3.1", "3.2"], marks: [0, 60, 100], marksWithTrap: [0, 92], falsePositives: ["A/a"])
    #expect(
      marks.problems == [
        "a trap in hole 3.2 raises the mark from 60 to 92", "A/a reports a crash or a broken rule in correct code",
      ])
  }
}
