import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Explaining and reviewing a mark", .deadline)
struct FeedbackTests {
  /// A test that is worth one point and violates `rule`, in a run that reached these unfilled holes.
  private func failedTest(
    _ name: String, _ rule: String, _ category: Failure.Category, holes: [String] = []
  ) -> TestGrade {
    var test = SampleGrades.failed(name, of: 1, "Expected `vote` to be <nil>.")
    test.rule = rule
    test.category = category
    test.holes = holes
    return test
  }

  @Test("the top of the page has the mark, the late penalty, the open holes, the safety cap and each cause once")
  func summarizesAtTop() throws {
    var lab = SampleGrades.lab(
      1, .reference,
      [
        SampleGrades.test("A/a", of: 96), failedTest("A/b", "Timing", .convention), failedTest("A/c", "Votes", .safety),
        failedTest("A/d", "Votes", .safety), failedTest("A/e", "Liveness", .progress, holes: ["1.16"]),
      ])
    lab.rubric = Rubric()
    lab.openHoles = ["1.16"]
    lab.answers = "<script>"
    // A doubt about the results is for the instructor only.
    lab.doubt = "forgery"
    var grade = SubmissionGrade(submission: "doe_LATE_4101_9001_lab", digest: "1", labs: [lab])
    grade.attempt = Attempt(named: grade.submission)
    let settings = try GradeSettings("{ late: { percentPerDay: 10 } }", named: "")
    let gradebook = Gradebook([grade], by: settings)
    let row = gradebook.row(grade, among: [grade], of: "doe", Arrangements(lateness: .days(1)), ManualPoints())
    let page = GradePage(grade: grade, rows: [row], settings: settings).html
    // These phrases must appear in order, before the first section.
    var unreadText = page.split(separator: "<h2")[0]
    for part in [
      "<h1>doe</h1>", "Mark: 54 of 100", "10% for 1 day, which lowers the mark from 60", "1 hole is not filled: 1.16",
      "caps the mark at 60", "Votes (safety, 2 tests)", "<code>vote</code> to be &lt;nil&gt;", "Timing (convention",
    ] {
      unreadText = unreadText[try #require(unreadText.firstRange(of: part), "\(part)").upperBound...]
    }
    #expect(page.contains("&lt;script&gt;") && !page.contains("Liveness") && !page.contains("forgery"))
    #expect(GradeTable(gradebook: gradebook).csv.contains("forgery\",96,100"))
  }

  /// The cap limits the mark to 60 after a safety violation or a crash. Only a grade from course version 4 has a
  /// safety violation in a run that reached a hole. `causes` counts the failures that the feedback explains.
  @Test(
    "a stored grade explains its cap, and an unfilled hole hides neither a crash nor a violation",
    arguments: [
      (.progress, .hole, "may be unfilled hole 1.16", 0), (.progress, .crash, "A crash or a hang (A/b)", 1),
      (.safety, nil, "Harm (A/b)", 1),
    ] as [(Failure.Category, Failure.Inconclusive?, String, Int)])
  func explainsCap(category: Failure.Category, reason: Failure.Inconclusive?, notice: String, causes: Int) throws {
    var test = failedTest("A/b", "Votes", category, holes: ["1.16"])
    test.inconclusive = reason
    var lab = SampleGrades.lab(1, .reference, [SampleGrades.test("A/a", of: 99), test])
    lab.rubric = Rubric()
    try withCheckout(of: []) { folder in
      let reports = GradeReports(in: folder.root)
      try reports.write(SubmissionGrade(submission: "doe", digest: "1", labs: [lab]))
      let storedLab = try #require(reports.readGrades().first).labs[0]
      #expect(storedLab.points == 60)
      #expect(storedLab.markNotices.joined().contains(notice))
      #expect(storedLab.causes.count == causes)
    }
  }

  @Test("Gradescope's scores add up to the mark, whose explanation is published with the tests")
  func gradescopeScoresAddUp() {
    var lab = SampleGrades.lab(1, .reference, [SampleGrades.test("A/a", of: 96), failedTest("A/c", "Votes", .safety)])
    lab.rubric = Rubric()
    var grade = SubmissionGrade(submission: "doe", digest: "1", labs: [lab], visibility: .afterDueDate)
    grade.assignmentPoints = 20
    let results = GradescopeResults(grade)
    #expect(results.score == 12 && results.tests.map(\.score) == [12, nil, nil])
    #expect(results.tests[0].output.contains("caps the mark") && results.tests[0].visibility == .afterDueDate)
    #expect(!results.output.contains("caps the mark"))
  }

  @Test("the report of a hidden test is stored in grade.json, and in no file for the student")
  func withholdsHiddenReports() throws {
    var hiddenTest = failedTest("Exam/a", "SECRET", .safety, holes: ["SECRET"])
    hiddenTest.traits = [.hidden]
    hiddenTest.headline = "SECRET"
    hiddenTest.report = "SECRET"
    let lab = SampleGrades.lab(1, .reference, [hiddenTest, failedTest("A/b", "Timing", .convention)])
    let grade = SubmissionGrade(submission: "doe", digest: "1", labs: [lab])
    try withCheckout(of: []) { folder in
      func files(with text: String) throws -> [String] {
        try folder.files(below: "submissions").filter { try folder.text(of: $0).contains(text) }
      }
      try GradeReports(in: folder.root).write(grade)
      try GradeReports(in: folder.root).writeOverview(Gradebook([grade]))
      #expect(try files(with: "SECRET") == ["submissions/doe/grade.json"])
      #expect(try files(with: "Expected").count == 4)
    }
  }

  @Test("a submission's answers are kept, but are not compiled")
  func keepsAnswers() throws {
    var submission = try Submission(at: Fixture.url("archive-4.zip"), of: .repository)
    #expect(submission.answers == [1: "Any two majorities overlap.\n"] && submission.remarks.isEmpty)
    #expect(submission.files.keys.allSatisfy { $0.hasSuffix(".swift") })
    let digest = submission.digest
    submission.answers[1] = "A better answer"
    #expect(submission.digest != digest)
  }

  @Test("a summary line keeps the end of a long failure, which says what went wrong", arguments: [10, 1000])
  func keepsEndOfHeadline(steps: Int) {
    let headline = String(repeating: "(1) receive a vote. ", count: steps) + "Expected false, got true."
    var grade = SampleGrades.bob
    grade.labs[0].tests = [SampleGrades.failed("Votes/late", of: 2, headline)]
    #expect(
      MarkSummary(grade: grade, rows: [], settings: GradeSettings()).markup.text.contains("Expected false, got true."))
  }

  @Test("the overview emphasizes the results, and the students who need review")
  func emphasizesResults() {
    let html = OverviewPage(gradebook: Gradebook([SampleGrades.bob, SampleGrades.carol])).html
    #expect(html.contains("<b>100.00 %</b>") && html.contains(">9 of 9</td>") && html.contains(#""bad">review<"#))
  }
}
