import Testing

@testable import Course
@testable import grader

@Suite("From tests to points")
struct FindingTests {
  private let exam = Exam(lesson: Lesson.all[0], stack: .reference)
  private let reference = ReferenceResults(
    judged: ["A/a", "A/b"].map { test in
      var result = TestResult(test: test, title: test, points: 50, section: "§5")
      result.digests = ["1"]
      return result
    })

  private func plan() throws -> GradingPlan {
    let words = "a --output b --labs 1 --seed-base 7".split(separator: " ").map(String.init)
    let options = try GradeOptions(parsing: words)
    let tools = GradingPlan.Tools(compiler: "Swift", sandbox: 7)
    return try GradingPlan(for: options, course: "x", tools: tools, kept: nil)
  }

  private func result(_ test: String, digest: String = "1", points: Int = 50) -> TestResult {
    var result = TestResult(test: test, title: test, points: points, section: "§5", seeds: 3)
    result.digests = [digest]
    return result
  }

  private func grade(_ results: [TestResult], cut: SuiteRunner.Outcome.Cut? = nil) throws -> LabGrade {
    LabGrade(
      exam, .tested(SuiteRunner.Outcome(results: results, cut: cut), hasMeddled: false),
      reference: reference, plan: try plan(), remarks: [], seconds: 1)
  }

  @Test("tests earn the points of the course, whatever a submission writes")
  func givesPoints() throws {
    #expect(try grade([result("A/a"), result("A/b")]).points == 100)
    #expect(try grade([result("A/a", points: 1000), result("B/new", points: 1000)]).points == 50)
  }

  @Test("a test that ends without playing its runs has not passed")
  func wantsRuns() throws {
    var empty = result("A/b")
    empty.digests = []
    let lab = try grade([result("A/a"), empty])
    #expect(lab.points == 50)
    #expect(lab.tests[1].headline?.contains("without completing all of its runs") == true)
  }

  @Test("tests in which a server is not deterministic are counted in a remark")
  func namesChance() throws {
    var changeable = result("A/b")
    changeable.failures = [Failure(property: "Determinism", section: "§2", headline: "h", report: "r")]
    let lab = try grade([result("A/a"), changeable])
    #expect(lab.points == 50)
    #expect(lab.remarks.contains("not deterministic in 1 test"))
  }

  @Test("points that from self-reported results, which can be forged are marked, and summed up in a remark")
  func marksReports() throws {
    var own = reference
    own.reported = [own.judged.removeLast()]
    let lab = LabGrade(
      exam, .tested(SuiteRunner.Outcome(results: [result("A/a"), result("A/b")]), hasMeddled: false), reference: own,
      plan: try plan(), remarks: [], seconds: 1)
    #expect(lab.points == 100 && lab.tests.map(\.isReported) == [false, true])
    #expect(lab.remarks == ["50 points from self-reported results, which can be forged"])
  }

  @Test("a test that ended its process names the reason, and the command that plays it again")
  func tellsOfDeaths() throws {
    var dead = result("A/b")
    dead.lastRun = Run(servers: 3, seed: 12)
    dead.death = Termination(kind: .exited, words: "called exit")
    let lab = try grade([result("A/a"), dead])
    #expect(lab.tests[1].headline == "the run called exit")
    #expect(lab.tests[1].replay == "swift run lab replay 1 A/b --servers 3 --seed 12")
    #expect(lab.remarks == ["1 test: the code under test exited the process"])
  }

  @Test("a process that ends between two tests stops the grading of the lab")
  func tellsOfGaps() throws {
    let lab = try grade([result("A/a")])
    #expect(lab.state == .stopped("the test process was terminated between two tests"))
  }

  @Test("tests for which no time was left are not run, and earn nothing")
  func tellsOfTime() throws {
    let lab = try grade([result("A/a")], cut: .time)
    #expect(lab.points == 50)
    #expect(lab.state == .stopped("the tests did not finish within 300 s"))
    #expect(!lab.tests[1].wasRun)
  }

  @Test("after some tests that do not end the others are not run, and the grade says so")
  func tellsOfHangs() throws {
    let lab = try grade([result("A/a")], cut: .hangs(3))
    #expect(lab.state == .stopped("3 tests timed out, so the remaining tests were not run"))
    #expect(try grade([result("A/a"), result("A/b")], cut: .hangs(3)).state == .graded)
  }

  @Test("a remark names the limit that was exceeded")
  func namesLimits() throws {
    var dead = result("A/b")
    dead.death = Termination(kind: .crowded, words: "wrote more than 1024 MiB to disk")
    #expect(try grade([result("A/a"), dead]).remarks == ["1 test: wrote more than 1024 MiB to disk"])
  }
}
