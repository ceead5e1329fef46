import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Changing the settings of a grade folder", .deadline)
struct ChangedSettingsTests {
  private static let late = "late: { percentPerDay: 10, atMost: 50 }"

  private func plan(_ rubric: Rubric?, kept: GradingPlan?) throws -> GradingPlan {
    var options = try GradeOptions(parsing: ["a", "--output", "b", "--labs", "1", "--seed-base", "7"])
    options.rubric = rubric
    return try GradingPlan(for: options, course: "x", tools: .init(compiler: "Swift", sandbox: 7), stored: kept)
  }

  /// Merges a late submission that fails a hidden test into a folder with a cap and a late rule, and that into `new`.
  private func change(to json: String, check: (Checkout) throws -> Void = { _ in }) throws {
    try withCheckout(of: []) { folder in
      try folder.write("A/a 100", to: "\(Lesson.all[0].testFolder)/points.txt")
      try folder.write("Exam/nine 5", to: "\(Lesson.all[0].testFolder)/Hidden/points.txt")
      var faulty = SampleGrades.failed("Exam/nine", of: 5, "two leaders")
      (faulty.category, faulty.traits) = (.safety, [.hidden])
      var grade = SampleClass.grade("ann_LATE_101_901_a", 0)
      grade.labs = [SampleGrades.lab(1, .reference, [SampleGrades.test("A/a", of: 100), faulty])]
      grade.labs[0].rubric = Rubric()
      try GradeReports(in: folder.url("part")).write(plan(Rubric(), kept: nil))
      try GradeReports(in: folder.url("part")).write(grade)
      for (from, to, json) in [("part", "old", "rubric: { safetyCap: 40 }, \(Self.late)"), ("old", "new", json)] {
        try folder.write("{ \(json) }", to: "\(to).json")
        let words = [
          folder.url(from).path, "--settings", folder.url("\(to).json").path, "--output", folder.url(to).path,
        ]
        try MergeCommand(parsing: words).run(in: Context(checkout: folder, terminal: .silent))
      }
      try check(folder)
    }
  }

  @Test("a file that would drop a setting is refused", arguments: ["", "rubric: {}", "late: { percentPerDay: 5 }"])
  func refuses(json: String) {
    #expect(#expect(throws: CommandError.self) { try change(to: json) }?.message.contains(#"use "late""#) == true)
  }

  @Test(
    "the folder keeps its cap, and drops its late rule only on request",
    arguments: [("late: null", "40.00"), ("rubric: { componentWeight: 1 }, \(late)", "36.00")])
  func keeps(json: String, result: String) throws {
    try change(to: json) { folder throws in #expect(try folder.text(of: "new/grades.csv").contains(result)) }
  }

  @Test("a withdrawn test costs nothing and is not a cause, and the folder still accepts submissions")
  func withdraws() throws {
    try change(to: #"rubric: { testWeights: { "1": { "Exam/nine": 0 } } }, \#(Self.late)"#) { folder in
      let reports = GradeReports(in: folder.url("new"))
      let grade = try #require(reports.readGrades().first)
      #expect(grade.mark == 100 && grade.labs[0].causes.isEmpty && grade.labs[0].markNotices.isEmpty)
      #expect(try !(GradePage(grade: grade).html + GradescopeResults(grade).json()).contains("two leaders"))

      let (stored, options) = try (reports.readPlan(), GradebookOptions().inheriting(from: reports, on: .silent))
      let choice = RubricChoice(given: options, inherited: options, in: Context(checkout: folder, terminal: .silent))
      let next = try plan(choice.rubric(for: #require(stored)), kept: stored)
      let submission = Submission(name: "ann", files: [:], remarks: [])
      #expect(try next.digest(of: submission) == plan(Rubric(), kept: nil).digest(of: submission))
    }
  }
}
