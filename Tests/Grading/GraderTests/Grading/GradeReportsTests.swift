import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The grade folder", .deadline)
struct GradeReportsTests {
  private func files(in folder: Checkout) -> [String] { folder.entries(in: ".").filter { !$0.hasSuffix(".cache") } }

  @Test("the folder has four files per submission and three for the class, and the grades can be read back")
  func writesAndReads() throws {
    try withCheckout(of: []) { folder in
      let reports = GradeReports(in: folder.root)
      #expect(reports.readGrades() == [])
      let grades = Array(SampleGrades.all.prefix(3))
      for grade in grades { try reports.write(grade) }
      try reports.writeOverview(Gradebook(grades))
      let submissionPaths: [String] = ["", "/grade.json", "/index.html", "/junit.xml", "/results.json"]
      var expected = ["answers.html", "grades.csv", "index.html", "submissions"]
      for name in ["alice", "bob", "carol"] { expected += submissionPaths.map { "submissions/\(name)\($0)" } }
      #expect(files(in: folder) == expected)
      #expect(reports.readGrades() == grades)
      #expect(try folder.bytes(of: "grades.csv") == Array(GradeTable(gradebook: Gradebook(grades)).csv.utf8))
    }
  }

  @Test("every submission gets a distinct subfolder, regardless of its name")
  func keepsNamesApart() throws {
    try withCheckout(of: []) { folder in
      let reports = GradeReports(in: folder.url("grades"))
      let names = [
        "alice", "Alice", "ALICE", "../alice", "..", ".", "", "/", "a/b", "a_b", "a b", "a?b", "-rf", "=1+1", "ü",
        "a\0b",
        "alice.", String(repeating: "long", count: 60), SampleGrades.mallory.submission,
        String(GradeReports.folder(of: "a b").dropFirst("submissions/".count)),
      ]
      let grades = names.map { SubmissionGrade(submission: $0, digest: "", labs: []) }
      for grade in grades { try reports.write(grade) }
      #expect(Set(names.map { GradeReports.folder(of: $0).lowercased() }).count == names.count)
      #expect(Set(reports.readGrades().map(\.submission)) == Set(names))
      #expect(files(in: folder).allSatisfy { $0 == "grades" || $0.hasPrefix("grades/submissions") })
    }
  }

  @Test("grade.json contains the points and the state of each lab")
  func storesPointsAndStates() throws {
    struct Document: Decodable {
      struct Lab: Decodable {
        struct Test: Decodable { let points: Int }
        let state: String
        let detail: String?
        /// Whether the lab counts toward the total.
        let counts: Bool
        let points: Int
        /// The maximum points.
        let of: Int
        let tests: [Test]
      }
      let points: Int
      let of: Int
      let labs: [Lab]
    }
    func document(_ grade: SubmissionGrade) throws -> Document {
      try JSONDecoder().decode(Document.self, from: Data(try grade.json().utf8))
    }
    let alice = try document(SampleGrades.alice)
    #expect(alice.points == 3 && alice.of == 9)
    #expect(alice.labs.map(\.state) == ["graded", "notCompiled"])
    #expect(alice.labs.map { $0.detail ?? "" } == ["", "A.swift:1:1: error: what?"])
    #expect(alice.labs.map { [$0.points, $0.of] } == [[3, 5], [0, 4]])
    #expect(alice.labs[0].tests.map(\.points) == [3, 0])
    #expect(try document(SampleGrades.bob).labs.map(\.counts) == [true, true, false])
    #expect(try document(SampleGrades.carol).labs.map(\.state) == ["stopped", "missing"])
  }

  @Test("a grade is unchanged by writing and reading", arguments: SampleGrades.all)
  func readsBack(grade: SubmissionGrade) throws {
    #expect(try JSONDecoder().decode(SubmissionGrade.self, from: Data(try grade.json().utf8)) == grade)
  }

  @Test("a safe name is used as the folder name, and any other is sanitized but stays recognizable")
  func sanitizesFolderNames() {
    #expect(GradeReports.folder(of: "mueller_anna-2.1") == "submissions/mueller_anna-2.1")
    let folder = GradeReports.folder(of: "Müller Anna (1)")
    #expect(folder.wholeMatch(of: /submissions\/M_ller_Anna_1_-[0-9a-f]{16}/) != nil, "\(folder)")
  }

  @Test("a grade is ignored if it is unreadable or is in another submission's folder")
  func ignoresInvalidGrades() throws {
    try withCheckout(of: ["submissions/empty/grade.json", "submissions/grade.json"]) { folder in
      let reports = GradeReports(in: folder.root)
      try reports.write(SampleGrades.alice)
      try reports.write(SampleGrades.bob)
      try folder.write(String(try SampleGrades.bob.json().dropLast(20)), to: "submissions/bob/grade.json")
      try folder.write(try SampleGrades.alice.json(), to: "submissions/carol/grade.json")
      try folder.write(try SampleGrades.carol.json(), to: "submissions/carol/deeper/grade.json")
      #expect(reports.readGrades() == [SampleGrades.alice])
    }
  }

  @Test("an unwritable folder produces a one-line error")
  func reportsUnwritableFolder() throws {
    try withCheckout(of: ["submissions"]) { folder in
      _ = #expect(throws: CommandError.self) { try GradeReports(in: folder.root).write(SampleGrades.alice) }
    }
  }
}
