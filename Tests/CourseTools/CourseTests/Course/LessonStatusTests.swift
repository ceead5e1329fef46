import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("The status of a lesson", .deadline)
struct LessonStatusTests {
  private let hole = OpenHole(number: "1.1", file: "A.swift", line: 31)

  /// The status of lesson 1 with these open holes, and with one test of 2 points for each element of `passed`.
  /// `hasChanged` means that the files were edited after the tests, and `isBroken` that they do not compile.
  private func makeStatus(
    open: [OpenHole] = [], passed: [Bool] = [], suite: SuiteSize = SuiteSize(), hasStarted: Bool = true,
    hasChanged: Bool = false, isBroken: Bool = false
  ) -> LessonStatus {
    LessonStatus(
      lesson: Lesson.all[0], open: open, holes: open.isEmpty ? 3 : open.count,
      tests: passed.enumerated().map { Progress.Test(test: "A/t\($0)", points: 2, passed: $1) },
      suite: suite, hasStarted: hasStarted, hasChanged: hasChanged, isBroken: isBroken,
      mark: Mark(of: [], inLab: 1, by: Rubric()))
  }

  @Test("the next step is to start the lesson, then fill the holes, then pass the tests")
  func nextStep() {
    let test = "`swift run lab test 1`"
    let fill = "fill hole 1.1 (A.swift:31) and run \(test)"
    #expect(makeStatus(open: [hole], hasStarted: false).next == "start lesson 1 with `swift run lab start 1`")
    #expect(makeStatus(open: [hole]).next == "read Labs/1-LeaderElection/README.md, then \(fill)")
    #expect(makeStatus(open: [hole], passed: [true]).next == fill)
    #expect(makeStatus(open: [hole], passed: [true], isBroken: true).next == "run \(test) to see the compile errors")
    #expect(makeStatus().next == "run the full test suite with \(test)")
    #expect(makeStatus(passed: [true, false]).next == "fix A/t1, then run `swift run lab test 1 --only A/t1`")
    #expect(makeStatus(passed: [true], hasChanged: true).next == "run \(test) again, because your files have changed")
    #expect(makeStatus(passed: [true, true]).next == nil)
  }

  @Test("a test that failed with --mine is suggested with --mine")
  func keepsMineOption() {
    let failing = Progress.Test(test: "A/t", points: 1, passed: false, source: .allLabs)
    let status = LessonStatus(
      lesson: Lesson.all[1], open: [], holes: 3, tests: [failing], suite: SuiteSize(), hasStarted: true,
      hasChanged: false, isBroken: false, mark: Mark(of: [], inLab: 1, by: Rubric()))
    #expect(status.next == "fix A/t, then run `swift run lab test 2 --only A/t --mine`")
  }

  @Test("missing files are reported first, and their holes do not count as filled")
  func reportsMissingFiles() {
    var status = makeStatus(open: [hole], passed: [true])
    status.missing = ["Labs/1-LeaderElection/Election.swift"]
    #expect(
      status.next?.hasPrefix(
        "Labs/1-LeaderElection/Election.swift is missing; restore the original with `swift run lab start 1`") == true)
    #expect(status.filled == nil)
  }

  @Test("a partly tested lesson is not done")
  func partlyTested() {
    let status = makeStatus(passed: [true], suite: SuiteSize(tests: 2, points: 5))
    #expect(status.next == "run the full test suite with `swift run lab test 1`")
    #expect(status.state == .inProgress)
    #expect((status.earned, status.points) == (2, 5))
  }
}
