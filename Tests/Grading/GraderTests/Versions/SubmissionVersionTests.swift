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

  /// A grader in a folder without Git history, which therefore cannot check out the tests of course version 1.
  private func makeGrader(flags: String = "--labs 1", in folder: Checkout) throws -> SubmissionGrader {
    let plan = try GradingPlan.sample(for: .sample("--seed-base 7 \(flags)"))
    return SubmissionGrader(plan: plan, references: [:], firstRelease: FirstRelease(in: folder, on: .silent))
  }

  /// Grades these files, with `manifest` as their `submission.json`. The stubbed tests report a compile error.
  private func grade(
    _ files: [String: String], manifest: String = "{}", flags: String = "--labs 1"
  ) throws -> SubmissionGrade {
    var labs: [LabGrade] = []
    try withCheckout(of: []) { folder in
      for (path, text) in files.merging(["submission.json": manifest], uniquingKeysWith: { $1 }) {
        try folder.write(text, to: "alice/\(path)")
      }
      let submission = try Submission(at: folder.url("alice"), of: .repository)
      labs = try makeGrader(flags: flags, in: folder).gradeByVersion(submission, from: 7, on: .silent) {
        LabGrade(lesson: $0.lesson.number, title: "", stack: $0.stack, state: .notCompiled("error"), tests: [])
      }
    }
    return SubmissionGrade(submission: "alice", digest: "1", labs: labs)
  }

  /// The grade of version 1's fixture, 85 of 100, in a folder where the lab has 66 points.
  private func scaledGrade() throws -> SubmissionGrade {
    var grade = try Fixture.grade(ofVersion: 1)
    grade.labs[0].scaledTo = 66
    return grade
  }

  @Test("archives from every version are recognized", arguments: [(1, LabVersion.first), (2, .current), (3, .current)])
  func recognizesArchives(number: Int, version: LabVersion) throws {
    let submission = try archive(number)
    #expect(submission.files.count == 2 && submission.remarks.isEmpty && submission.newerVersion == nil)
    #expect(LabVersion(of: submission.files(of: Lesson.all[0]), in: Lesson.all[0]) == version)
  }

  /// A submission's origin is what its `submission.json` claims about the course that it comes from.
  @Test("an archive shows its version, and whether it had no rubric", arguments: 2...5)
  func readsOrigin(version: Int) throws {
    let expected = SubmissionOrigin(version: .init(rawValue: version), lacksRubric: version != 4, lessons: [1])
    #expect(try archive(version).origin == expected)
  }

  @Test("an archive of version 6 has the marks that the student saw, their rubric and the compiler")
  func readsShownResults() throws {
    let origin = try #require(try archive(6).origin)
    #expect(origin.results.map(\.mark) == [60] && origin.results[0].isCurrent && !origin.results[0].failed.isEmpty)
    #expect(origin.rubric == Rubric() && origin.swift?.version == "6.3.1")
  }

  @Test("damaged results are reported, and the rest of the record is still read")
  func ignoresDamagedResults() throws {
    try withCheckout(of: ["ann/\(Self.electionPath)"]) { folder in
      try folder.write(#"{"courseVersion": 6, "hasRubric": false, "results": [7]}"#, to: "ann/submission.json")
      let submission = try Submission(at: folder.url("ann"), of: .repository)
      #expect(submission.origin == SubmissionOrigin(version: .init(rawValue: 6), lacksRubric: true))
      #expect(submission.remarks.joined().contains("submission.json: skipped because it is damaged"))
    }
  }

  @Test("a repository lacks a rubric only if it is complete, and its settings have none")
  func readsRepositoryOrigin() throws {
    try withCheckout(of: ["ann/\(Self.electionPath)"]) { folder throws in
      func origin(adding path: String, _ text: String = "") throws -> SubmissionOrigin? {
        try folder.write(text, to: "ann/\(path)")
        return try Submission(at: folder.url("ann"), of: .repository).origin
      }
      #expect(try origin(adding: "Package.swift", #"Package(name: "Mine")"#) == nil)
      #expect(try origin(adding: "Package.swift", #"Package(name: "RaftLabs")"#)?.version == .second)
      #expect(try origin(adding: "Package.swift", "let courseVersion = 4")?.lacksRubric == false)
      #expect(try origin(adding: "Tests/LabSuite/Lab.swift")?.lacksRubric == true)
      #expect(try origin(adding: CourseSettings.file, "{ withholdHints: true }")?.lacksRubric == true)
      #expect(try origin(adding: CourseSettings.file, "{ rubric: {} }")?.lacksRubric == false)
    }
  }

  @Test("no current lab or solution is mistaken for an old one", arguments: Lesson.all)
  func recognizesCurrentFiles(lesson: Lesson) throws {
    for folder in [lesson.labFolder, lesson.sourceFolder] {
      let files = try Checkout.repository.sources(in: folder)
      #expect(!files.isEmpty)
      for (path, text) in files { #expect(LabVersion(of: [path: text], in: lesson) == .current, "\(path)") }
    }
  }

  @Test("a broken current submission gets 0, even if its manifest and helper names suggest version 1")
  func ignoresClaims() throws {
    var files = try archive(3).files(of: Lesson.all[0])
    files["\(Lesson.all[0].labFolder)/Helpers.swift"] = "func tally( // campaign, stepsDown"
    let grade = try grade(files, manifest: #"{"courseVersion": 1, "version": "\#(FirstRelease.commit)"}"#)
    #expect(try MergeResult(grades: [grade], roster: Array("name\nalice\n".utf8)).marks() == ["0.00"])
  }

  @Test(
    "if its release is missing from the git history, an old submission gets no mark and the report explains the fix")
  func withholdsOld() throws {
    let grade = try grade(
      archive(1).files(of: Lesson.all[0]), manifest: #"{"courseVersion": 3}"#, flags: "--labs 1 --parts")
    let result = try MergeResult(grades: [grade], roster: Array("name\nalice\n".utf8))
    #expect(result.marks() == [""] && result.report.contains("git fetch --unshallow"))
    #expect(result.table.contains("alice,,0,,0,,"))
    #expect(GradescopeResults(grade).score == nil)
    #expect(try grade.json().contains(#""points" : null"#))
  }

  @Test("a newer submission gets no mark, even if no lab is found in it", arguments: [electionPath, "Work/Vote.swift"])
  func withholdsNewer(path: String) throws {
    let grade = try grade([path: "let a = 1"], manifest: #"{"courseVersion": 99, "files": 3}"#)
    #expect(grade.isWithheld && grade.reviewReason?.contains("newer version of RaftLabs (99") == true)
  }

  @Test("a lab that mixes files from both versions and fails to compile gets no mark")
  func withholdsMixed() throws {
    var files = try archive(3).files(of: Lesson.all[0])
    files[Self.electionPath] = try archive(1).files(of: Lesson.all[0])[Self.electionPath]
    #expect(try grade(files).reviewReason?.contains("files of course version 1 (\(Self.electionPath))") == true)
  }

  @Test("a version 1 submission is flagged for review if a requested lab did not exist in that version")
  func withholdsLaterLabs() throws {
    let files = ["\(Lesson.all[5].labFolder)/WaitingClients.swift": "struct WaitingClients {}"]
    #expect(try grade(files, flags: "--labs 7").reviewReason?.contains("--labs 1-6") == true)
  }

  @Test("old points are scaled to the current maximum, also after a merge")
  func scalesOldPoints() throws {
    var grade = try scaledGrade()
    let score: Double = try #require(GradescopeResults(grade).score)
    let maximum: Double = GradescopeResults(grade).tests.compactMap(\.maxScore).reduce(0, +)
    #expect(score.distance(to: 56.1).magnitude < 0.001)
    #expect(maximum.distance(to: 66).magnitude < 0.001)
    grade.labs.append(SampleGrades.lab(2, .reference, [SampleGrades.notRun("Logs/grow", of: 34)]))
    let result = try MergeResult(grades: [grade], roster: nil)
    #expect(result.table.contains("alice,56,66,0,34,56,100,56.10,"))
    #expect(result.report.contains("tests of course version 1") && result.report.contains("forge"))
  }

  @Test("a timeout in version 1's tests counts only if it recurs")
  func confirmsTimeouts() throws {
    /// The number of failures that count, given the tests that time out in each successive run.
    func failureCount(timeouts: [String]...) throws -> Int {
      var remainingRuns = timeouts[...]
      let labs = try FirstRelease.confirmingTimeouts {
        let tests = remainingRuns.removeFirst().map { SampleGrades.failed($0, of: 1, "did not come to an end in 5 s") }
        return [SampleGrades.lab(1, .reference, tests)]
      }
      return labs[0].tests.count
    }
    #expect(try failureCount(timeouts: []) == 0)
    #expect(try failureCount(timeouts: ["a"], []) == 0)
    #expect(try failureCount(timeouts: ["a"], ["a"]) == 1)
    #expect(throws: CommandError.self) { try failureCount(timeouts: ["a"], ["b"]) }
  }

  @Test("a withheld mark is retried on the next run, and never replaces a grade in a run or a merge")
  func retriesWithheldMark() throws {
    try withCheckout(of: ["Package.swift"]) { folder in
      let output = folder.url("grades")
      let options = try GradeOptions(parsing: [Fixture.url("archive-1.zip").path, "--output", output.path])
      let submissionGrader = try makeGrader(in: folder)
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
      try SampleGrades.write([withheldGrade], to: folder.url("shallow"))
      try SampleGrades.write([completeGrade], to: output)
      try MergeCommand(parsing: [folder.url("shallow").path, "--output", output.path])
        .run(in: Context(checkout: folder, terminal: .silent))
      #expect(try gradeAndCheckReuse() && reports.readGrades().map(\.score) == ["56 of 66"])
    }
  }
}
