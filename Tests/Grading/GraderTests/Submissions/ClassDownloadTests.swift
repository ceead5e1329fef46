import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// A download is the archive of a whole class's submissions that a learning management system exports.
@Suite("Class downloads", .deadline)
struct ClassDownloadTests {
  private static let labFile = "Labs/1-LeaderElection/Election.swift"

  /// A zip archive with these paths, in which each nested archive and each Swift file contains a lab.
  private func makeDownload(_ paths: [String]) -> [UInt8] {
    let innerArchive = ZipBuilder.archive([.init(path: Self.labFile, bytes: Array("// code".utf8))])
    return ZipBuilder.archive(
      paths.map { .init(path: $0, bytes: $0.hasSuffix(".zip") ? innerArchive : Array("// code".utf8)) })
  }

  /// The students in these archives, each with the number of files that would be graded.
  private func students(in archives: [String: [UInt8]]) throws -> [String] {
    try withCheckout(of: [Self.labFile]) { folder in
      for (name, bytes) in archives { try Data(bytes).write(to: folder.url(name)) }
      let list = try SubmissionList(
        archives.keys.sorted().map { folder.url($0).path }, output: "", scratch: folder.url("new"))
      #expect(!folder.exists("new/escaped.zip"))
      return try list.entries.map { entry in
        "\(entry.attempt.student) \(try Submission(at: entry.url, and: entry.otherFiles, of: folder).files.count)"
      }
    }
  }

  @Test(
    "each learning management system's download can be graded unmodified",
    arguments: [
      (["ada_4101_901_a.zip", "ben_LATE_4102_902_Election.swift", "cy_4103_text.html"], ["ada 1", "ben 1", "cy 0"]),
      (["ada_4101_901_a.zip", "../../escaped.zip", "__MACOSX/._x"], ["ada 1"]),
      (["Ada_1_assignsubmission_file/a.zip", "Ben_2_assignsubmission_file_/\(labFile)"], ["Ada 1", "Ben 1"]),
      (["Ada_1_assignsubmission_file/Ben_222_999_a.zip"], ["Ada 1"]),
      (
        ["export/submission_7/\(labFile)", "export/submission_8/a.zip", "export/submission_metadata.yml"],
        ["submission_7 1", "submission_8 1"]
      ),
      (["index.html", "1-7 - Ada - Oct 5, 2026 1159 PM/a.zip"], ["Ada 1"]),
      (
        [
          "index.html", "1-7 - Ada - Oct 5, 2026 905 AM - Election.swift",
          "2-7 - Ada - Oct 5, 2026 905 AM - b_222_999_a.zip",
        ], ["Ada 1", "Ada 1"]
      ),
      (["a@x.edu_1_handin.zip", "a@x.edu_2_handin.zip"], ["a@x.edu 1"]),
      (["all/ada.zip", "all/ben.zip"], ["ada 1", "ben 1"]), ([labFile, "old.zip", "older.zip"], ["download 1"]),
    ])
  func unpacksDownload(paths: [String], expected: [String]) throws {
    #expect(try students(in: ["download.zip": makeDownload(paths)]) == expected)
  }

  @Test("a student's archive cannot impersonate another student")
  func preventsImpersonation() throws {
    let forgedDownload = makeDownload(["ben_4102_999_a.zip"])
    #expect(try students(in: ["ada_4101_901_a.zip": forgedDownload]) == ["ada 0"])
    #expect(
      try students(in: ["ada.zip": forgedDownload, "ben.zip": makeDownload([Self.labFile])]) == ["ada 0", "ben 1"])
  }

  @Test(
    "an archive or folder that is named after a student or team counts only for them",
    arguments: [("4102", true), ("Ben Brook", true), ("red", true), ("class", false), ("Monday", false)], [true, false])
  func keepsNamedStudent(name: (text: String, isStudent: Bool), isFolder: Bool) throws {
    try withCheckout(of: [Self.labFile]) { folder in
      let path = name.text + (isFolder ? "" : ".zip")
      let upload = "ada_4101_999_a.zip"
      if isFolder {
        try folder.write("", to: "\(path)/\(upload)")
      } else {
        try Data(makeDownload([upload])).write(to: folder.url(path))
      }
      try folder.write("id,name,groups\n4101,Ada,Monday\n4102,Ben Brook,Monday", to: "roster.csv")
      var roster = try Roster(
        RosterFile(at: folder.url("roster.csv"), settings: GradeSettings()), settings: GradeSettings())
      roster.assign(1, to: "Red")
      let students = StudentNames(on: RosterMatcher(roster, authors: []))
      let list = try SubmissionList([folder.url(path).path], output: "", students: students, scratch: folder.url("new"))
      #expect(list.entries.map(\.attempt.student) == [name.isStudent ? name.text : "ada"])
    }
  }

  @Test("without a roster, the students are those who already have a grade")
  func knowsGradedStudents() {
    let grades = [
      SampleGrades.grade("ben_4102_901_a", points: 50), SampleGrades.grade("all", points: 0, state: .missing),
    ]
    let isStudent = ["4102.zip", "Ben.tar.gz", "all.zip"].map {
      StudentNames(grades: grades).contains(nameOf: URL(filePath: $0))
    }
    #expect(isStudent == [true, true, false])
  }

  @Test("a damaged download is rejected, so that no submission is silently lost")
  func refusesDamage() throws {
    let damagedDownload = ZipBuilder.archive([.init(path: "ada_4101_901_a.zip", bytes: [1], checksum: 0)])
    let error = #expect(throws: CommandError.self) { try students(in: ["download.zip": damagedDownload]) }
    #expect(error?.message.contains("ada_4101_901_a.zip from download.zip: it is damaged") == true)
  }

  @Test("an archive in a download does not overwrite another one with the same name")
  func refusesDuplicates() {
    #expect(throws: CommandError.self) {
      try students(in: ["all.zip": makeDownload(["ada.zip", "sam.zip", "sam.zip"])])
    }
  }
}
