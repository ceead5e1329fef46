import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The list of submissions", .deadline)
struct SubmissionListTests {
  /// The submissions that the command-line `operands` refer to, in a folder that contains `files`.
  private func entries(
    _ operands: [String], among files: [String], counting rule: AttemptRule = .latest
  ) throws -> [SubmissionList.Entry] {
    try withCheckout(of: files) { checkout in
      // Each file is a minute older than the next.
      for (index, file) in files.enumerated() {
        let date = Date(timeIntervalSince1970: 1_000_000 + Double(index) * 60)
        try FileManager.default.setAttributes([.modificationDate: date], ofItemAtPath: checkout.url(file).path)
      }
      let output = checkout.url("all/grades").path
      let paths = operands.map { checkout.url($0).path }
      return try SubmissionList(paths, output: output, counting: rule, scratch: checkout.url("new")).entries
    }
  }

  private func names(_ operands: [String], among files: [String]) throws -> [String] {
    try entries(operands, among: files).map(\.name)
  }

  @Test("an archive or a course folder is one submission, and a folder of them is several")
  func findsSubmissions() throws {
    let files = ["all/alice.zip", "all/bob.tar.gz", "all/carol/Labs/1-LeaderElection/Election.swift", "all/.hidden"]
    #expect(try names(["all"], among: files) == ["alice", "bob", "carol"])
    #expect(try names(["all/carol", "all/bob.tar.gz"], among: files) == ["carol", "bob"])
  }

  @Test("every file in a folder of submissions counts as a submission, regardless of its extension")
  func acceptsAnyExtension() throws {
    let files = ["all/Alice.ZIP", "all/bob.rar", "all/carol.7z", "all/dora.Tar.GZ", "all/emil", "all/__MACOSX/x"]
    #expect(try names(["all"], among: files) == ["Alice", "bob", "carol", "dora", "emil"])
  }

  @Test("the grade folder is not treated as a submission")
  func skipsGradeFolder() throws {
    #expect(try names(["all"], among: ["all/alice.zip", "all/grades/plan.json"]) == ["alice"])
    #expect(try names(["all"], among: ["all/grades/plan.json"]) == [])
    #expect(throws: CommandError.self) { try names(["all/grades"], among: ["all/grades/alice.zip"]) }
  }

  @Test("an unpacked archive is one submission, however deeply the course is nested in it")
  func findsNested() throws {
    let files = ["dora", "emil"].map { "\($0)/raft-main/Labs/1-LeaderElection/Election.swift" }
    #expect(try names(["dora", "emil"], among: files) == ["dora", "emil"])
    #expect(try names(["."], among: files) == ["dora", "emil"])
    #expect(try names(["dora"], among: ["dora/1-LeaderElection/Election.swift"]) == ["dora"])
    #expect(try names(["dora"], among: ["dora/Election.swift"]) == ["dora"])
  }

  @Test("a folder of submissions may contain only one submission, or be nested in another folder")
  func findsSingle() throws {
    #expect(try names(["all"], among: ["all/alice/Labs/1-LeaderElection/Election.swift"]) == ["alice"])
    #expect(try names(["all"], among: ["all/alice/raft-main/Labs/1-LeaderElection/Election.swift"]) == ["alice"])
    #expect(try names(["all"], among: ["all/alice.zip"]) == ["alice"])
    #expect(try names(["in"], among: ["in/all/alice.zip", "in/all/bob.zip"]) == ["alice", "bob"])
  }

  @Test("a student's latest submission counts, regardless of argument order")
  func choosesLatest() throws {
    for operands in [["week1/x.zip", "week1/x.tar.gz"], ["week1/x.tar.gz", "week1/x.zip"]] {
      let submissions = try entries(operands, among: ["week1/x.zip", "week1/x.tar.gz"])
      #expect(submissions.map(\.name) == ["x"])
      #expect(submissions[0].url.lastPathComponent == "x.tar.gz")
      #expect(submissions[0].remarks == ["skipped the earlier submission week1/x.zip"])
      let allAttempts = try entries(operands, among: ["week1/x.zip", "week1/x.tar.gz"], counting: .all)
      #expect(Set(allAttempts.map(\.name)) == ["x.zip", "x.tar.gz"])
    }
    let namesakes = try entries(["a/x.zip", "late/x.zip"], among: ["a/x.zip", "late/x.zip"], counting: .best)
    #expect(namesakes.map(\.name) == ["a/x.zip", "late/x.zip"])
  }

  @Test("an archive with the default name from `lab submit` is named after its folder")
  func namesByFolders() throws {
    let files = ["alice/submission.zip", "bob/submission-1-2.zip"]
    #expect(try names(files, among: files) == ["alice", "bob"])
    #expect(try names(["alice/submission.zip"], among: files) == ["alice"])
    #expect(try names(["bob"], among: files) == ["bob"])
    let classFiles = (1...3).map { "all/submission-\($0).zip" }
    #expect(try names(["all"], among: classFiles) == ["submission-1", "submission-2", "submission-3"])
    let otherFiles = ["other/submission-1.zip"]
    #expect(
      try names(classFiles + otherFiles, among: classFiles + otherFiles)
        == ["all/submission-1", "all/submission-2", "all/submission-3", "other"])
  }

  @Test("each Moodle folder is a submission, whether it contains an archive or loose files")
  func readsMoodle() throws {
    let firstFolder = "Student Ünö_123456_assignsubmission_file"
    let secondFolder = "Student Two_123457_assignsubmission_file"
    let files = [
      "all/\(firstFolder)/submission.zip", "all/\(secondFolder)/Election.swift", "all/\(secondFolder)/Quorum.swift",
    ]
    let submissions = try entries(["all"], among: files)
    #expect(submissions.map(\.attempt.student) == ["Student Two", "Student Ünö"])
    #expect(submissions.map(\.attempt.account) == ["123457", "123456"])
    #expect(submissions.map(\.url.lastPathComponent) == [secondFolder, "submission.zip"])
    #expect(try names(["all/\(firstFolder)"], among: files) == [firstFolder])
    let onlineText = "all/Student Two_123457_assignsubmission_onlinetext/onlinetext.html"
    #expect(try names(["all"], among: files + [onlineText]) == [secondFolder, firstFolder])
    #expect(try names(["."], among: files + ["carol.zip"]) == [secondFolder, firstFolder, "carol"])
  }

  @Test("a student cannot impersonate another by choosing a file name")
  func preventsImpersonation() throws {
    let forgedName = "Bob Roe_999999_999_x-99999.zip"
    let moodle = ["Alice_1_assignsubmission_file/\(forgedName)", "Bob Roe_2_assignsubmission_file/submission.zip"]
    #expect(try entries(["all"], among: moodle.map { "all/\($0)" }).map(\.attempt.student) == ["Alice", "Bob Roe"])
    let folders = ["all/alice/\(forgedName)", "all/bob/Labs/1-LeaderElection/Election.swift"]
    #expect(try entries(["all"], among: folders).map(\.attempt.student) == ["alice", "bob"])
  }

  @Test("an archive is graded if it comes with a report, but not if it comes with Swift files")
  func findsArchives() throws {
    let folder = "all/Jane_1_assignsubmission_file"
    func gradedItem(_ names: String...) throws -> String {
      let files = names.map { "\(folder)/\($0)" } + ["all/Rob_2_assignsubmission_file/submission.zip"]
      return try entries(["all"], among: files)[0].url.lastPathComponent
    }
    #expect(try gradedItem("submission.zip", "report.pdf", "__MACOSX/a.swift") == "submission.zip")
    #expect(try gradedItem("submission.zip", "Labs/1-LeaderElection/Election.swift") == "Jane_1_assignsubmission_file")
  }

  @Test("files that a student uploaded individually form one submission")
  func joinsUploads() throws {
    let canvas = [
      "doejane_123_4001_Election.swift", "doejane_123_4002_Quorum-1.swift", "roe_124_4003_submission-3.zip",
      "roe_124_4004_submission-3-1.zip", "roe_124_4005_report.pdf",
    ]
    let submissions = try entries(["all"], among: canvas.map { "all/\($0)" })
    #expect(submissions.map(\.name) == ["doejane_123", "roe_124_4004_submission-3-1"])
    #expect(submissions.map(\.otherFiles.count) == [1, 0])
    let attempts = ["Lab 1_jdoe_attempt_2026-12-01-12-30-59", "Lab 1_rroe_attempt_2026-12-01-12-30-59"]
    let blackboard = ["\(attempts[0]).txt", "\(attempts[0])_lab.zip", "\(attempts[1]).txt", "\(attempts[1])_A.swift"]
    #expect(
      try names(["all"], among: blackboard.map { "all/\($0)" }) == ["\(attempts[0])_lab", attempts[1]])
  }

  @Test("uploaded files are read under their original names")
  func readsUploads() throws {
    let files = ["doejane_123_4001_Election.swift", "doejane_123_4002_Quorum-1.swift"]
    try withCheckout(of: files.map { "all/\($0)" } + ["Labs/1-LeaderElection/Election.swift"]) { course in
      let entries = try SubmissionList([course.url("all").path], output: "", scratch: course.url("new")).entries
      let submission = try Submission(at: entries[0].url, and: entries[0].otherFiles, of: course)
      #expect(submission.files.keys.sorted() == ["Election", "Quorum"].map { "Labs/1-LeaderElection/\($0).swift" })
    }
  }

  @Test("a nonexistent submission is rejected")
  func refusesMissingPath() {
    #expect(throws: CommandError.self) { try names(["missing"], among: []) }
  }

  @Test(
    "different students' submissions are never taken for attempts of one student",
    arguments: [
      (["one", "a_one"].map { "Lab_1_\($0)_attempt_2026-10-05-10-00-00_a.zip" }, ["one", "a_one"]),
      (["ann/lab1.zip", "ben/lab1.zip"], ["ann", "ben"]),
      (["ann/RaftLabs/submission.zip", "ben/RaftLabs/submission.zip"], ["ann", "ben"]),
      (["Ann_1_assignsubmission_file/x.zip", "Ben_2_assignsubmission_file/x.zip"], ["Ann", "Ben"]),
    ])
  func separatesStudents(files: [String], students: [String]) throws {
    #expect(try entries(files, among: files).map(\.attempt.student) == students)
  }

  @Test("attempts get unique names even if students call their archives the same")
  func namesAttempts() throws {
    let files = ["1/ann/x.zip", "1/ben/x.zip", "late/ann/y.zip", "late/ben/y.zip"]
    #expect(try Set(entries(["1", "late"], among: files, counting: .best).map(\.name)).count == 4)
  }

  @Test(
    "names whose author or order is uncertain are rejected together, but accepted alone",
    arguments: [
      ["lab_2026_101_ann.zip", "lab_2026_101_ben.zip"],
      ["5 mei", "6 mei"].map { "1-7 - Ann - \($0) 2026 1200 - a.zip" },
    ])
  func refusesAmbiguousNames(files: [String]) throws {
    #expect(throws: CommandError.self) { try names(files, among: files) }
    #expect(try names([files[0]], among: files).count == 1)
  }

  @Test("a tar.gz that Canvas has renumbered is an archive")
  func findsRenumbered() throws {
    #expect(try names(["all"], among: ["all/a_101_901_work.tar-1.gz", "all/a_101_902_b.pdf"]) == ["a_101_901_work"])
  }
}
