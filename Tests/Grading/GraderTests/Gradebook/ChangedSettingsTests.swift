import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Changing the settings of a grade folder", .deadline)
struct ChangedSettingsTests {
  private static let lateRule = "late: { percentPerDay: 10, atMost: 10 }"

  private func plan(_ rubric: Rubric, stored: GradingPlan?) throws -> GradingPlan {
    var options = try GradeOptions.sample("--labs 1 --seed-base 7")
    options.rubric = rubric
    return try GradingPlan.sample(for: options, stored: stored)
  }

  /// Merges a late submission that fails a hidden test into the folder `old`, whose settings cap the mark after a
  /// safety violation and have a late rule. Then merges `old` into `new` with the settings `json`.
  private func changeSettings(to json: String, check: (Checkout) throws -> Void = { _ in }) throws {
    try withCheckout(of: []) { folder in
      try folder.write("A/a 100", to: "\(Lesson.all[0].testFolder)/points.txt")
      try folder.write("Exam/nine 5", to: "\(Lesson.all[0].testFolder)/Hidden/points.txt")
      var hiddenFailure = SampleGrades.failed("Exam/nine", of: 5, "two leaders")
      hiddenFailure.category = .safety
      hiddenFailure.traits = [.hidden]
      var grade = SampleGrades.grade("ann_LATE_101_901_a", points: 0)
      grade.labs = [SampleGrades.lab(1, .reference, [SampleGrades.test("A/a", of: 100), hiddenFailure])]
      grade.labs[0].rubric = Rubric()
      try GradeReports(in: folder.url("part")).write(plan(Rubric(), stored: nil))
      try GradeReports(in: folder.url("part")).write(grade)
      let oldSettings = "rubric: { safetyCap: 40 }, \(Self.lateRule)"
      for (source, output, settings) in [("part", "old", oldSettings), ("old", "new", json)] {
        try folder.write("{ \(settings) }", to: "\(output).json")
        let arguments = [
          folder.url(source).path, "--settings", folder.url("\(output).json").path, "--output", folder.url(output).path,
        ]
        try MergeCommand(parsing: arguments).run(in: Context(checkout: folder, terminal: .silent))
      }
      try check(folder)
    }
  }

  @Test("a file that would drop a setting is refused", arguments: ["", "rubric: {}", "late: { percentPerDay: 5 }"])
  func refusesDroppedSetting(json: String) {
    let error = #expect(throws: CommandError.self) { try changeSettings(to: json) }
    #expect(error?.message.contains(#"use "late""#) == true)
  }

  @Test(
    "the folder keeps its cap, and drops its late rule only on request",
    arguments: [("late: null", "40.00"), ("rubric: { componentWeight: 1 }, \(lateRule)", "36.00")])
  func keepsSafetyCap(json: String, result: String) throws {
    try changeSettings(to: json) { folder throws in #expect(try folder.text(of: "new/grades.csv").contains(result)) }
  }

  /// The weight 0 withdraws a test. A lab's `causes` are the failures that its feedback explains.
  @Test("a withdrawn test costs nothing and is not a cause, and the folder still accepts submissions")
  func withdrawsTest() throws {
    try changeSettings(to: #"rubric: { testWeights: { "1": { "Exam/nine": 0 } } }, \#(Self.lateRule)"#) { folder in
      let reports = GradeReports(in: folder.url("new"))
      let grade = try #require(reports.readGrades().first)
      #expect(grade.mark == 100 && grade.labs[0].causes.isEmpty && grade.labs[0].markNotices.isEmpty)
      #expect(try !(GradePage(grade: grade).html + GradescopeResults(grade).text()).contains("two leaders"))

      let stored = try reports.readPlan()
      let options = try GradebookOptions().inheriting(from: reports, on: .silent)
      let choice = RubricChoice(given: options, inherited: options, in: Context(checkout: folder, terminal: .silent))
      let nextPlan = try plan(stored.flatMap(choice.rubric) ?? Rubric(), stored: stored)
      let submission = Submission(name: "ann", files: [:], remarks: [])
      #expect(try nextPlan.digest(of: submission) == plan(Rubric(), stored: nil).digest(of: submission))
    }
  }
}
