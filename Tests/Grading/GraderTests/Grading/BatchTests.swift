import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("A batch of submissions", .deadline)
struct BatchTests {
  @Test("a submission that cannot be graded, or whose grade is altered, is reported, and the rest are still graded")
  func continuesAfterFailure() throws {
    let files = ["Package.swift", "all/ann/Labs/a.swift", "all/ben/Labs/a.swift", "all/cyd/Labs/a.swift"]
    try withCheckout(of: files) { folder in
      let output = folder.url("grades").path
      var options = try GradeOptions(parsing: [folder.url("all").path, "--output", output])
      options.namedLabs = []
      let plan = try GradingPlan.sample(for: options)
      // A regular file blocks the folder for Ben's grade.
      try folder.write("", to: "grades/\(GradeReports.folder(of: "ben"))")

      let printed = CapturedOutput()
      let batch = Batch(
        entries: try SubmissionList(options.submissions, output: output, scratch: folder.root).entries,
        options: options,
        reports: GradeReports(in: URL(filePath: output)), context: Context(checkout: folder, terminal: printed.terminal)
      )
      // No lab is graded, so the reference results are not used.
      let submissionGrader = SubmissionGrader(plan: plan, references: [:])
      try batch.grade(with: submissionGrader, jobs: 1)
      let error = #expect(throws: CommandError.self) { try batch.requireAllGraded() }
      #expect(error?.message.contains("ben") == true)
      #expect(printed.standardError.contains("ben: cannot write"))
      #expect(batch.grades.map(\.submission) == ["ann", "cyd"])
      // Each grade records how the submitted code was sandboxed.
      #expect(GradeReports(in: URL(filePath: output)).readGrades().map(\.isolation) == [.current, .current])

      let path = "grades/\(GradeReports.folder(of: "cyd"))/grade.json"
      try folder.write(folder.text(of: path).replacing("\"digest\" : \"", with: "\"digest\" : \"0"), to: path)
      try batch.discardAlteredGrades()
      #expect(GradeReports(in: URL(filePath: output)).readGrades().map(\.submission) == ["ann"])
    }
  }

  @Test("a submission keeps its time of arrival until its contents change")
  func keepsArrivalTime() throws {
    try withCheckout(of: ["Package.swift"]) { folder in
      var options = try GradeOptions(parsing: [folder.url("ann").path, "--output", "grades"])
      options.namedLabs = []
      let plan = try GradingPlan.sample(for: options)
      let submissionGrader = SubmissionGrader(plan: plan, references: [:])
      let reports = GradeReports(in: folder.url("grades"))
      let arrivalTimes = try ["a", "a", "b"].enumerated().flatMap { time, code in
        try folder.write(code, to: "ann/\(Lesson.all[0].labFolder)/Election.swift")
        var entries = try SubmissionList(options.submissions, output: "", scratch: folder.root).entries
        entries[0].attempt.received = time
        try Batch(
          entries: entries, options: options, reports: reports, context: Context(checkout: folder, terminal: .silent)
        )
        .grade(with: submissionGrader, jobs: 1)
        return reports.readGrades().compactMap(\.author.received)
      }
      #expect(arrivalTimes == [0, 0, 2])
    }
  }
}
