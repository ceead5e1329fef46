import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// A layout is a space-separated list of paths, in which `@` abbreviates the path of a lab file.
@Suite("Layouts in which several students could be taken for one", .deadline)
struct ClassLayoutTests {
  private static let labFile = "Labs/1-LeaderElection/Election.swift"

  /// Each file contains its own path, and each archive except `slides.zip` contains a lab.
  private func files(_ layout: String) -> [ZipBuilder.File] {
    layout.split(separator: " ").map { path in
      let innerArchive = ZipBuilder.archive([
        .init(path: path.hasSuffix("slides.zip") ? "a.pdf" : Self.labFile, bytes: [65])
      ])
      return .init(
        path: String(path).replacing("@", with: Self.labFile),
        bytes: path.hasSuffix(".zip") ? innerArchive : Array(path.utf8))
    }
  }

  /// The graded text of each submission, or its remarks. The layout is both in the folder `all` and in `all.zip`.
  private func readSubmissions(_ layout: String, operands: [String]) throws -> [String] {
    try withCheckout(of: [Self.labFile]) { folder in
      for file in files(layout) {
        try folder.write("", to: "all/\(file.path)")
        try Data(file.bytes).write(to: folder.url("all/\(file.path)"))
      }
      try Data(ZipBuilder.archive(files(layout))).write(to: folder.url("all.zip"))
      return try SubmissionList(operands.map { folder.url($0).path }, output: "", scratch: folder.url("new")).entries
        .map {
          let submission = try Submission(at: $0.url, and: $0.otherFiles, of: folder)
          return submission.files[Self.labFile].map { String(decoding: $0, as: UTF8.self) }
            ?? submission.remarks.joined()
        }
    }
  }

  /// The error message for a layout that must be refused.
  private func refusal(_ layout: String, operands: [String]) -> String {
    #expect(throws: CommandError.self) { try readSubmissions(layout, operands: operands) }?.message ?? ""
  }

  @Test(
    "a class with stray files, or with a folder for each class section, is refused",
    arguments: [
      "Notes.swift ann/@ ben/@", "Package.swift ann.zip ben.zip", "@ 4101/@ 4102/@", "@ ann.zip ben-old/raft/@",
      "Election.swift ann/Election.swift ben/Election.swift", "Labs/ann/@ Labs/ben/@", "@ Sam/@ sam2/@",
      "a/ann/@ a/ben/@ b/cy.zip b/dee/submission.zip notes.txt", "1-LeaderElection/ann.zip 1-LeaderElection/ben/@",
      "Package.swift ann/@ ben/Labs/2-LogReplication/Log.swift", "@ lab-1-ann/@ lab-1-ben/@",
      "A.swift B.swift ann_101_901_Election.swift ben_102_902_Election.swift",
    ], ["all", "all.zip"])
  func refusesClass(layout: String, operand: String) {
    #expect(refusal(layout, operands: [operand]).contains("several students"))
  }

  @Test("students' folders are read once they are unpacked, and class sections once each is a separate argument")
  func acceptsSeparatedStudents() throws {
    #expect(refusal("ann/@ ben/@", operands: ["all.zip"]).contains("unpacked folder"))
    #expect(try readSubmissions("ann/@ ben/@", operands: ["all"]) == ["ann/@", "ben/@"])
    #expect(try readSubmissions("a/ann/@ a/ben/@ b/cy/@ b/dee/@", operands: ["all/a", "all/b"]).count == 4)
  }

  @Test(
    "a student's backups and other files are skipped",
    arguments: [
      "@ before-refactoring/@", "@ backups/monday/@ backups/friday/@ old2/@", "raft/@ backup/@", "ann/@ ann-old/@",
      "@ submission-1.zip submission-1-2.zip ann-lab1.zip ann-lab2.zip slides.zip", "@ v1/@ v2/@",
      "@ scripts/main.swift tools/main.swift Sources/1-LeaderElection/Election.swift",
    ])
  func acceptsBackups(layout: String) throws {
    #expect(try readSubmissions(layout, operands: ["all.zip"]) == [String(layout.prefix { $0 != " " })])
  }

  @Test("a whole checkout of the course has one author")
  func acceptsCheckout() { #expect(LabCopies(at: Checkout.repository.root).authorshipWarning == nil) }

  @Test("a submission that may have several authors is left ungraded, unless a learning system names its student")
  func skipsAmbiguousSubmission() throws {
    let submissions = try readSubmissions("ann/@ ben/x/@ ben/y/@", operands: ["all"])
    #expect(submissions[0] == "ann/@" && submissions[1].contains("several students"))
    let moodleFolder = "Ben_1_assignsubmission_file"
    #expect(
      try readSubmissions("\(moodleFolder)/x/@ \(moodleFolder)/y/@", operands: ["all"]) == ["\(moodleFolder)/x/@"])
  }

  @Test(
    "equal names that identify no student are refused",
    arguments: [
      "ann/Election.swift ben/Election.swift",
      "lab1.zip lab1.tar.gz", "cs_2026_101_ann.zip cs_2026_102_ben.zip", "lab_2026_101_a.zip lab_2026_102_a.zip",
    ])
  func refusesNamesakes(layout: String) {
    #expect(refusal(layout, operands: files(layout).map { "all/\($0.path)" }).contains("different students"))
  }

  @Test(
    "only an upload that is known to be superseded is skipped",
    arguments: [
      ("a/sam.zip late/sam.zip", 2), ("a/sam_101_901_x.zip b/sam_101_902_x-1.zip", 1),
      ("a/sam_101_901_x.zip b/sam_101_901_x.zip", 1),
      ("Lab_sam_attempt_2026-10-05-10-00-00_x.zip sam.zip", 2),
    ])
  func acceptsAttempts(layout: String, count: Int) throws {
    #expect(try readSubmissions(layout, operands: files(layout).map { "all/\($0.path)" }).count == count)
  }

  #if os(Linux)
    @Test("two encodings of one name are refused")
    func refusesEncodings() {
      #expect(refusal("zo\u{E9}/@ zoe\u{301}/@", operands: ["all"]).contains("different encodings"))
    }
  #endif
}
