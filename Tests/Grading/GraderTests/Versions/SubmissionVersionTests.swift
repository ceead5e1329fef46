import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Submissions for other versions", .deadline)
struct SubmissionVersionTests {
  private static let electionPath = "\(Lesson.all[0].labFolder)/Election.swift"

  /// The archive that `lab submit` wrote in this version of the course.
  private func archive(_ version: Int) throws -> Submission {
    try Submission(at: Fixture.url("archive-\(version).zip"), of: .repository)
  }

  private func makeGrader() throws -> SubmissionGrader {
    SubmissionGrader(plan: try GradingPlan.sample(for: .sample("--seed-base 7 --labs 1")), references: [:])
  }

  /// The grade of a submission whose lab ends in this state.
  private func grade(_ submission: Submission, as state: LabGrade.State = .notCompiled("error")) throws
    -> SubmissionGrade
  {
    var grade = SampleGrades.grade("alice", points: 0, state: state)
    grade.record(submission.origin, by: try makeGrader().plan)
    return grade
  }

  /// The grade of version 1's fixture, 85 of 100, in a folder where the lab has 66 points.
  private func scaledGrade() throws -> SubmissionGrade {
    var grade = try Fixture.grade(ofVersion: 1)
    grade.labs[0].scaledTo = 66
    return grade
  }

  @Test("an archive of every version opens with all its files", arguments: 1...6)
  func opensArchives(version: Int) throws {
    let submission = try archive(version)
    #expect(submission.files(of: Lesson.all[0]).count == (version == 6 ? 4 : 2))
    #expect(submission.remarks.isEmpty && submission.newerVersion == nil)
  }

  @Test("version 6's archive of all ten labs has their code, marks and answers")
  func opensWholeCourse() throws {
    let submission = try Submission(at: Fixture.url("archive-6-solved.zip"), of: .repository)
    #expect(Lesson.all.map { submission.files(of: $0).count } == [4, 4, 10, 8, 7, 14, 8, 10, 7, 13])
    #expect(submission.origin?.results.map(\.mark) == Array(repeating: 100, count: 10))
    #expect(submission.answers[1] == "Any two majorities overlap.\n" && submission.remarks.isEmpty)
  }

  /// A submission's origin is what its `submission.json` claims about the course that it comes from.
  @Test("an archive shows its version", arguments: 2...5)
  func readsOrigin(version: Int) throws {
    let expected = SubmissionOrigin(version: .init(rawValue: version), lessons: [1])
    #expect(try archive(version).origin == expected)
  }

  @Test("an archive of version 6 has the marks that the student saw, their rubric and the compiler")
  func readsShownResults() throws {
    let origin = try #require(try archive(6).origin)
    #expect(origin.results.map(\.mark) == [60] && origin.results[0].isCurrent && !origin.results[0].failed.isEmpty)
    #expect(origin.rubric == Rubric() && origin.swift?.version == "6.3.1")
  }

  @Test("damaged results are ignored, and the rest of the record is still read")
  func ignoresDamagedResults() throws {
    try withCheckout(of: ["ann/\(Self.electionPath)"]) { folder in
      try folder.write(#"{"courseVersion": 6, "hasRubric": false, "results": [7]}"#, to: "ann/submission.json")
      let submission = try Submission(at: folder.url("ann"), of: .repository)
      #expect(submission.origin == SubmissionOrigin(version: .init(rawValue: 6)))
    }
  }

  @Test("a repository's manifest shows its version")
  func readsRepositoryOrigin() throws {
    try withCheckout(of: ["ann/\(Self.electionPath)"]) { folder throws in
      func origin(adding path: String, _ text: String = "") throws -> SubmissionOrigin? {
        try folder.write(text, to: "ann/\(path)")
        return try Submission(at: folder.url("ann"), of: .repository).origin
      }
      #expect(try origin(adding: "Package.swift", #"Package(name: "Mine")"#) == nil)
      #expect(try origin(adding: "Package.swift", #"Package(name: "RaftLabs")"#)?.version == .second)
      #expect(try origin(adding: "Package.swift", "let courseVersion = 4")?.version.rawValue == 4)
    }
  }

  @Test("an older archive that does not compile gets no mark, and the report names version 6", arguments: 1...5)
  func withholdsOlder(version: Int) throws {
    let grade = try grade(archive(version))
    let result = try MergeResult(grades: [grade], roster: Array("name\nalice\n".utf8))
    #expect(result.marks() == [""] && result.report.contains("grade it with version 6"))
    #expect(try grade.json().contains(#""points" : null"#))
  }

  @Test("an older archive that compiles is graded, and a compile error in version 6's is not blamed on its version")
  func gradesCompatible() throws {
    #expect(try grade(archive(2), as: .graded).reviewReason == nil)
    #expect(try grade(archive(6)).reviewReason?.contains("grade a corrected archive") == true)
  }

  @Test("a newer submission gets no mark, even if no lab is found in it", arguments: [electionPath, "Work/Vote.swift"])
  func withholdsNewer(path: String) throws {
    try withCheckout(of: ["alice/\(path)"]) { folder in
      try folder.write(#"{"courseVersion": 99, "files": 3}"#, to: "alice/submission.json")
      let entry = try SubmissionList([folder.url("alice").path], output: "", scratch: folder.root).entries[0]
      let grade = try makeGrader().grade(Submission(at: folder.url("alice"), of: .repository), at: entry, on: .silent)
      #expect(grade.isWithheld && grade.reviewReason?.contains("newer version of RaftLabs (99") == true)
    }
  }

  @Test("stored points of version 1 keep the scale of their folder, also after a merge")
  func scalesOldPoints() throws {
    var grade = try scaledGrade()
    #expect(GradescopeResults(grade).score == 56.1 && GradescopeResults(grade).tests.compactMap(\.maxScore) == [66])
    grade.labs.append(SampleGrades.lab(2, .reference, [SampleGrades.notRun("Logs/grow", of: 34)]))
    let result = try MergeResult(grades: [grade], roster: nil)
    #expect(result.table.contains("alice,56,66,0,34,56,100,56.10,"))
    #expect(result.report.contains("tests of course version 1") && result.report.contains("forge"))
  }

  @Test("a withheld mark is retried on the next run, and never replaces a grade in a run or a merge")
  func retriesWithheldMark() throws {
    try withCheckout(of: ["Package.swift", "alice/\(Self.electionPath)"]) { folder in
      try folder.write(#"{"courseVersion": 99}"#, to: "alice/submission.json")
      let output = folder.url("grades")
      let options = try GradeOptions(parsing: [folder.url("alice").path, "--output", output.path])
      let submissionGrader = try makeGrader()
      let reports = GradeReports(in: output)
      /// Grades the batch, and returns whether it reused the stored grade.
      func gradeAndCheckReuse() throws -> Bool {
        let printed = CapturedOutput()
        let entries = try SubmissionList(options.submissions, output: output.path, scratch: folder.root).entries
        let context = Context(checkout: folder, terminal: printed.terminal)
        try Batch(entries: entries, options: options, reports: reports, context: context)
          .grade(with: submissionGrader, jobs: 1)
        return printed.standardError.contains("(already graded)")
      }
      #expect(try !gradeAndCheckReuse() && !gradeAndCheckReuse())

      let withheldGrade = try #require(reports.readGrades().first)
      var completeGrade = withheldGrade
      completeGrade.labs = try scaledGrade().labs
      try SampleGrades.write([withheldGrade], to: folder.url("withheld"))
      try SampleGrades.write([completeGrade], to: output)
      try MergeCommand(parsing: [folder.url("withheld").path, "--output", output.path])
        .run(in: Context(checkout: folder, terminal: .silent))
      #expect(try gradeAndCheckReuse() && reports.readGrades().map(\.score) == ["56 of 66"])
    }
  }
}
