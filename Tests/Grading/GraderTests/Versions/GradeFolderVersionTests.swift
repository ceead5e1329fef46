import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Grade folders from other versions", .deadline)
struct GradeFolderVersionTests {
  /// Runs a command line in which `@name` is a path in the folder, and returns its output.
  @discardableResult
  private func run(_ line: String, in folder: Checkout) throws -> String {
    let arguments = line.split(separator: " ").map {
      $0.hasPrefix("@") ? folder.url("\($0.dropFirst())").path : "\($0)"
    }
    let printed = CapturedOutput()
    let context = Context(checkout: folder, terminal: printed.terminal)
    switch arguments[0] {
    case "merge": try MergeCommand(parsing: arguments.dropFirst()).run(in: context)
    case "compare": try CompareCommand(parsing: arguments.dropFirst()).run(in: context)
    default: _ = try GradeCommand(options: GradeOptions(parsing: arguments), context: context).run()
    }
    return printed.standardOutput + printed.standardError
  }

  /// Runs `body` with copies of the grade folders of course versions 1 to 6, each named after its version. The folder
  /// `current` is version 6's with this version's number, because the format is the same.
  private func withFolders(_ body: (Checkout) throws -> Void) throws {
    try withCheckout(of: ["bob/Labs/a.swift"]) { folder in
      for version in 1...6 {
        try FileManager.default.copyContents(at: Fixture.url("grades-\(version)"), to: folder.url("\(version)"))
      }
      for file in folder.entries(in: "6") where file.hasSuffix(".json") {
        let text = try folder.text(of: "6/\(file)")
        try folder.write(
          text.replacing(#"Version" : 6"#, with: #"Version" : \#(CourseVersion.current)"#), to: "current/\(file)")
      }
      try body(folder)
    }
  }

  /// The message of a command that fails without changing a file.
  private func refusal(of line: String, in folder: Checkout) -> String {
    let originalContents = FolderSnapshot(of: [folder.root])
    let error = #expect(throws: CommandError.self) { try run(line, in: folder) }
    #expect(FolderSnapshot(of: [folder.root]) == originalContents)
    return error?.message ?? ""
  }

  @Test(
    "merge rebuilds the gradebook, and labels older grades",
    arguments: [(1, "85"), (2, "50"), (3, "50"), (4, "60"), (5, "60"), (6, "60")])
  func mergesOlderGrades(version: Int, mark: String) throws {
    try withFolders { folder in
      try folder.write("name,id\nAlice Example,4101\n", to: "class.csv")
      try run("merge @\(version) --roster @class.csv --output @once", in: folder)
      let report = try run("merge @once --output @twice", in: folder)
      #expect(try folder.text(of: "twice/roster.csv").hasSuffix("4101,\(mark).00\n"))
      let files = try ["grades.csv", "index.html"].map { try folder.text(of: "twice/\($0)") }
      for text in files + [report] { #expect(text.contains("tests of course version \(version)")) }

      let mergedReports = GradeReports(in: folder.url("twice"))
      #expect(try mergedReports.readGrades() == [Fixture.grade(ofVersion: version)])
      let plan = try #require(try mergedReports.readPlan())
      // `sandbox` is the version of Landlock.
      #expect(plan.testsVersion.rawValue == version && plan.limits.seconds == 120 && plan.tools.sandbox == 6)
      for file in ["plan.json", Fixture.gradeFile] {
        #expect(try CourseVersion(recordedIn: Data(folder.bytes(of: "twice/\(file)"))) == .current)
      }
    }
  }

  @Test("a folder that version 6 graded opens with its stored roster, and gives the same import file")
  func opensGradedFolder() throws {
    try withCheckout(of: []) { folder in
      try FileManager.default.copyContents(at: Fixture.url("grades-6-graded"), to: folder.url("old"))
      try run("merge @old --output @new", in: folder)
      #expect(try folder.bytes(of: "new/roster.csv") == folder.bytes(of: "old/roster.csv"))
      #expect(try folder.text(of: "new/roster.csv").contains("4101,60.00"))
      let grades = ["old", "new"].map { GradeReports(in: folder.url($0)).readGrades() }
      #expect(grades[0] == grades[1] && grades[0].first?.labs.first?.tests.isEmpty == false)
    }
  }

  @Test("current grades have no label, and keep the student's mark and the commit")
  func mergesCurrent() throws {
    try withFolders { folder throws in
      let report = try run("merge @current --output @new", in: folder)
      #expect(!report.contains("tests of course") && report.contains("showed 100, but the grader gives 60"))
      #expect(refusal(of: "merge @5 --output @new", in: folder).contains("commit 0123456789ab, with local edits"))
    }
  }

  @Test("older grades are never mixed with current ones", arguments: 1...6)
  func refusesToMix(version: Int) throws {
    try withFolders { folder in
      let message = refusal(of: "merge @current @\(version) --output @all", in: folder)
      #expect(message.contains("(\(version), not \(CourseVersion.current))"))
      #expect(
        refusal(of: "@bob --output @\(version)", in: folder).contains(
          "To finish the assignment with its original tests"))
    }
  }

  @Test("applying manual points leaves an older folder usable by its own release")
  func keepsFormat() throws {
    try withFolders { folder in
      try folder.write("student,adjustment\nalice,5\n", to: "4/manual.csv")
      try run("merge @4 --output @4", in: folder)
      #expect(try folder.text(of: "4/grades.csv").contains("65.00"))
      for file in ["plan.json", Fixture.gradeFile] {
        #expect(try CourseVersion(recordedIn: Data(folder.bytes(of: "4/\(file)")))?.rawValue == 4)
      }
    }
  }

  @Test("a safety cap is listed for review only if it lowers the mark of a submission from an older version")
  func listsNewCaps() throws {
    try withFolders { folder in
      let notice = "lab 1: capped, but written for version 4"
      #expect(try run("merge @5 --output @5", in: folder).contains("Needs review:\n  alice_4101_9001_lab1  \(notice)"))
      #expect(try folder.text(of: "5/index.html").contains(#"<div class="bad">review \#(notice)"#))
      try folder.write("{ rubric: { safetyCap: 100 } }", to: "s.json")
      let uncappedReport = try run("merge @5 --settings @s.json --output @uncapped", in: folder)
      #expect(
        !uncappedReport.contains("review") && uncappedReport.contains("from an older version of the course lost points")
      )
    }
    var grade = try Fixture.grade(ofVersion: 5)
    grade.submissionVersion = grade.testsVersion
    // A gap is a difference between the mark that the student saw and the graded one.
    #expect(grade.gaps.isEmpty)
  }

  @Test("a folder keeps its rubric, unless it is merged into a new one with another rubric")
  func keepsRubric() throws {
    try withFolders { folder in
      func mark(in name: String) -> Double? { GradeReports(in: folder.url(name)).readGrades().first?.mark }
      try folder.write("{ rubric: { safetyCap: 70 } }", to: "s.json")
      #expect(refusal(of: "merge @3 --settings @s.json --output @new", in: folder).contains("without a rubric"))
      #expect(refusal(of: "merge @4 --settings @s.json --output @4", in: folder).contains("different rubric"))
      try run("merge @4 --settings @s.json --output @new", in: folder)
      #expect(refusal(of: "merge @4 @new --output @both", in: folder).contains("different rubric"))
      try folder.write("{ rubric: { safetyCap: 10 } }", to: "s.json")
      #expect(try run("merge @new --output @again", in: folder).contains("The grades keep the rules"))
      #expect(["3", "4", "new", "again"].map(mark) == [nil, 60, 70, 70])
    }
  }

  @Test("compare reports a change if the points are equal but the tests differ")
  func comparesAcrossVersions() throws {
    try withFolders { folder throws in
      let expected = "33 of 66 (tests of version 2) → 33 of 66 (tests of version 3) points; different tests"
      #expect(try run("compare @2 @3", in: folder).contains(expected))
      #expect(try run("compare @1 @3 --format json", in: folder).contains(#""isComparable" : false"#))
      #expect(try run("compare @1 @1", in: folder).contains("No grade has changed."))
    }
  }

  @Test("a folder that contains a file in a newer format is rejected", arguments: ["plan.json", Fixture.gradeFile])
  func refusesNewer(file: String) throws {
    try withFolders { folder in
      try folder.write(#"{"courseVersion": 99}"#, to: "3/\(file)")
      for line in ["@bob --output @3", "merge @3 --output @all", "merge @2 --output @3", "compare @2 @3"] {
        #expect(refusal(of: line, in: folder).contains("newer version of RaftLabs (99"), "\(line)")
      }
    }
  }
}
