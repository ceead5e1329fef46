import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Marking written answers", .deadline)
struct WrittenAnswersTests {
  private static let roster = "id,name\n7,Ann\n8,=Ben()\n9,Cy"

  /// Runs `body` with a grade folder that has these answers by submission, and a handout with two questions.
  private func withAnswers(_ answers: [String: String], _ body: (SampleFolder) throws -> Void) throws {
    try SampleFolder.with(points: [:]) { folder in
      try folder.files.write(
        "Answer in a few sentences each:\n  1. Is it\n     safe?\n  2. When?\n", to: Lesson.all[0].handout)
      let grades = answers.map { name, text in
        var grade = SampleGrades.grade(name, points: 80)
        grade.labs[0].answers = text.isEmpty ? nil : text
        return grade
      }
      try SampleGrades.write(grades, to: folder.files.url("grades"))
      try body(folder)
    }
  }

  @Test("one page has everyone's answer below each question, as text")
  func groupsByQuestion() throws {
    let answers = [
      "7": "## Question 1\n\n> Is it\n> safe?\n\nYes:\n  1. S1 Wins.\n\n## Question 2\n\n> When?\n\nNever.",
      "8": "Q1: <script>No.</script>\nQ2: TODO", "9": "Safe, always.",
    ]
    try withAnswers(answers) { folder in
      // The second merge reads the cache.
      for _ in 1...2 {
        #expect(try folder.merge(roster: Self.roster).contains("answers.html"))
        let page = try folder.files.text(of: "grades/answers.html")
        let expectedTexts = [
          "Is it safe?", "Ann (7)", ">Yes:\n  1. S1 Wins.<", "&lt;script&gt;No.", "When?", ">Never.<",
          "Nothing under this number:</b> <a href=\"submissions/8/", "not divided by question", "Safe, always.",
        ]
        let offsets = expectedTexts.compactMap { page.firstRange(of: $0)?.lowerBound }
        #expect(offsets.count == expectedTexts.count && offsets == offsets.sorted(), "\(page)")
        #expect(!page.contains("<script") && page.ranges(of: "When?").count == 1)
      }
    }
  }

  @Test("the prefilled manual.csv has no effect, and tracks the roster until something is entered")
  func prefillsManualFile() throws {
    try withAnswers(["7": "Yes."]) { folder in
      try folder.merge(roster: Self.roster)
      try folder.merge(roster: Self.roster + "\n10,Dee")
      #expect(try folder.column("name (ignored)", in: "grades/manual.csv") == ["Ann", "'=Ben()", "Cy", "Dee"])
      #expect(try folder.column("result").first == "80.00" && folder.column("adjustment").isEmpty)

      let template = try folder.files.text(of: "grades/manual.csv")
      try folder.files.write(template.replacing("Ann,", with: "Ann,8"), to: "grades/manual.csv")
      #expect(try folder.merge().contains("replace the N"))
      let filledTemplate = template.replacing("Ann,", with: "Ann,8").replacing("max N", with: "max 20")
      try folder.files.write(filledTemplate, to: "grades/manual.csv")
      try folder.merge(roster: Self.roster + "\n11,Eve")
      #expect(
        try folder.column("result").first == "73.33" && folder.files.text(of: "grades/manual.csv") == filledTemplate)
    }
  }

  @Test("without a roster, every prefilled name is text, and identifies exactly one student")
  func prefillsUniqueNames() throws {
    let names = ["=cmd()", "lee_101_901_a", "lee_102_902_a", "lee_102_903_a", "-x", "a;=b", "'tis"]
    try SampleFolder.with(points: Dictionary(uniqueKeysWithValues: names.map { ($0, 50) })) { folder in
      try folder.merge()
      var table = ValueTable(reading: try folder.files.text(of: "grades/manual.csv"))
      #expect(table.rows.joined().allSatisfy { !$0.contains(/(^|;)[-=]/) })
      let adjustmentColumn = 3
      for row in table.rows.indices.dropFirst() { table.rows[row][adjustmentColumn] = "\(row)" }
      try folder.files.write(table.text, to: "grades/manual.csv")
      let report = try folder.merge()
      #expect(try folder.column("result") == (51...56).map { "\($0).00" }, "\(report)")
    }
  }

  @Test("an unused manual.csv neither hides manual.xlsx nor blocks the points of a merged folder")
  func replacesUnusedTemplate() throws {
    try SampleFolder.with(points: ["ann": 80]) { folder in
      try folder.merge()
      try folder.merge(into: "new")
      try folder.files.write("", to: "new/manual.xlsx")
      #expect(try folder.merge(into: "new").contains("manual.xlsx would be ignored"))
      try FileManager.default.removeItem(at: folder.files.url("new/manual.xlsx"))
      try folder.files.write("student,adjustment\nann,5", to: "grades/manual.csv")
      try folder.merge(into: "new")
      try folder.merge(into: "new")
      #expect(
        try folder.column("result", in: "new/grades.csv") == ["85.00"]
          && folder.files.text(of: "new/manual.csv").hasSuffix("ann,5"))
    }
  }
}
