import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Converting test results to points", .deadline)
struct LabGradeTests {
  /// Lab 1, built on the reference solutions rather than on the student's earlier labs.
  private let target = GradingTarget(lesson: Lesson.all[0], stack: .reference)
  /// The reference solution's results. `judged` tests run in a process without submitted code, so their results
  /// cannot be forged. `reported` tests run in the submission's own process.
  private let reference = ReferenceResults(
    judged: ["A/a", "A/b"].map { test in
      var result = TestResult(test: test, title: test, points: 50, section: "§5")
      result.digests = ["1"]
      return result
    })

  private func plan() throws -> GradingPlan { try .sample(for: .sample("--labs 1 --seed-base 7")) }

  /// The result of a passing test. Each completed run adds one digest.
  private func result(_ test: String, digest: String = "1", points: Int = 50) -> TestResult {
    var result = TestResult(test: test, title: test, points: points, section: "§5", seeds: 3)
    result.digests = [digest]
    return result
  }

  private func grade(_ results: [TestResult], stopReason: SuiteRunner.Outcome.StopReason? = nil) throws -> LabGrade {
    LabGrade(
      target, .tested(SuiteRunner.Outcome(results: results, stopReason: stopReason)),
      reference: reference, plan: try plan(), remarks: [], seconds: 1)
  }

  @Test("points come from the course's table, regardless of what a submission reports")
  func usesCoursePoints() throws {
    #expect(try grade([result("A/a"), result("A/b")]).points == 100)
    #expect(try grade([result("A/a", points: 1000), result("B/new", points: 1000)]).points == 50)
  }

  @Test("reaching an open hole does not fail a test")
  func gradesOpenHole() throws {
    let plan = try plan()
    var resultWithHole = result("A/b")
    // `unjudged` stands for a run that reached an open hole, but violated no rule.
    resultWithHole.failures = [
      Failure(property: Failure.unjudged, section: "", holes: ["1.1"], headline: "", report: "")
    ]
    let outcome = SuiteRunner.Outcome(results: [result("A/a"), resultWithHole])
    let lab = LabGrade(
      target, .tested(outcome), reference: reference, plan: plan, remarks: [], seconds: 1)
    #expect(lab.points == 100)
  }

  @Test("a test that ends without completing its runs fails")
  func requiresCompletedRuns() throws {
    var resultWithoutRuns = result("A/b")
    resultWithoutRuns.digests = []
    let lab = try grade([result("A/a"), resultWithoutRuns])
    #expect(lab.points == 50)
    #expect(lab.tests[1].headline?.contains("without completing all of its runs") == true)
  }

  @Test("a remark counts the tests in which a server was nondeterministic")
  func reportsNondeterminism() throws {
    var nondeterministicResult = result("A/b")
    nondeterministicResult.failures = [Failure(property: "Determinism", section: "§2", headline: "h", report: "r")]
    let lab = try grade([result("A/a"), nondeterministicResult])
    #expect(lab.points == 50)
    #expect(lab.remarks.contains("not deterministic in 1 test"))
  }

  @Test("self-reported results are flagged")
  func flagsSelfReportedResults() throws {
    var selfReportedReference = reference
    selfReportedReference.reported = [selfReportedReference.judged.removeLast()]
    let lab = LabGrade(
      target, .tested(SuiteRunner.Outcome(results: [result("A/a"), result("A/b")])), reference: selfReportedReference,
      plan: try plan(), remarks: [], seconds: 1)
    #expect(lab.points == 100 && lab.tests.map(\.isReported) == [false, true])
  }

  @Test("a test that terminates its process is reported with the reason and a replay command")
  func reportsTermination() throws {
    var terminatedResult = result("A/b")
    terminatedResult.lastRun = Run(servers: 3, seed: 12)
    terminatedResult.termination = Termination(kind: .exited, reason: "called exit")
    let lab = try grade([result("A/a"), terminatedResult])
    #expect(lab.tests[1].headline == "the run called exit")
    #expect(lab.tests[1].replay == "swift run lab replay 1 A/b --servers 3 --seed 12")
    #expect(lab.remarks == ["1 test: the code under test exited the process"])
  }

  @Test("grading of a lab stops if the process exits between tests")
  func reportsExitBetweenTests() throws {
    let lab = try grade([result("A/a")])
    #expect(lab.state == .stopped("the test process was terminated between two tests"))
  }

  @Test("tests left when the time limit expires are skipped and earn no points")
  func reportsTimeLimit() throws {
    let lab = try grade([result("A/a")], stopReason: .time)
    #expect(lab.points == 50)
    #expect(lab.state == .stopped("the tests did not finish within 300 s"))
    #expect(!lab.tests[1].wasRun)
  }

  @Test("after several timeouts, the remaining tests are skipped and the grade reports it")
  func reportsHangs() throws {
    let lab = try grade([result("A/a")], stopReason: .hangs(3))
    #expect(lab.state == .stopped("3 tests timed out, so the remaining tests were not run"))
    #expect(try grade([result("A/a"), result("A/b")], stopReason: .hangs(3)).state == .graded)
  }

  @Test("a remark names the limit that was exceeded")
  func reportsExceededLimit() throws {
    var terminatedResult = result("A/b")
    terminatedResult.termination = Termination(kind: .resourceLimit, reason: "wrote more than 1024 MiB to disk")
    #expect(try grade([result("A/a"), terminatedResult]).remarks == ["1 test: wrote more than 1024 MiB to disk"])
  }
}
