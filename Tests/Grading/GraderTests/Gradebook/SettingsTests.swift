import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The settings file", .deadline)
struct SettingsTests {
  @Test(
    "settings may use comments, trailing commas and any Unicode encoding",
    arguments: [String.Encoding.utf8, .utf16])
  func readsRelaxedJSON(encoding: String.Encoding) throws {
    let text = """
      { "weights": { "1": 40, "2": 60 }, // "column": "Old"
        "late": { "percentPerDay": 10, "atMost": 50 }, "column": "Raft: {1}", }
      """
    let settings = try withCheckout(of: []) { folder in
      var options = GradebookOptions()
      options.settings = folder.url("grading.json").path
      try #require(text.data(using: encoding)).write(to: folder.url("grading.json"))
      return try GradeSettings(options, labs: [1, 2])
    }
    #expect(settings.weights == [1: 40, 2: 60] && settings.column == "Raft: {1}")
    #expect(settings.late == GradeSettings.LateRule(percentPerDay: 10, maxPercent: 50))
  }

  @Test(
    "malformed settings and unknown references are rejected with the reason",
    arguments: [
      (#"{"wieghts": {}}"#, "did you mean weights?"), (#"{"late": {"perDay": 1}}"#, "percentPerDay, atMost"),
      (#"{"weights": {"one": 1}}"#, "must be lab numbers"),
      (#"{"weights": {"1": true}}"#, #""weights"."1" must be a non-negative number"#),
      (#"{"weights": {"1": 0}}"#, "all weights are 0"), ("[1]", "expected a JSON object"), ("{\n\"late\" 1}", "line 2"),
      ("{“column”: 1}", "typographic quotes"), (#"{"column": "a", "column": "b"}"#, #""column" is set twice"#),
      (#"{"weights": {"1": 1, "01": 2}}"#, "two weights"), (#"{"weights": {"1": 1, "9": 40}}"#, "lab 9"),
      (#"{"late": {"atMost": 50}}"#, "needs \"percentPerDay\""), (#"{"column": "Raft (9)"}"#, "only has"),
      (#"{"column": "Lab 2"}"#, "only has"), (#"{"columns": {"id": "NetID"}}"#, "no row has the heading \"NetID\""),
      (#"{"columns": {"group": "Team"}}"#, "only has"), (#"{"columns": {"late": "Days"}}"#, "only has"),
      (#"{"submissions": {"anne": "1"}}"#, "did you mean ann?"),
      (#"{"submissions": {"ann": "7"}}"#, "not on the roster"),
      (#"{"sheet": "A"}"#, "not an xlsx file"), (#"{"encoding": "ansi"}"#, "windows-1252"),
    ])
  func refusesInvalidSettings(text: String, cause: String) throws {
    let refusal = try MergeResult(points: ["ann": 50], roster: "Student,ID,Raft (7)\nann,1,", settings: text).refusal
    #expect(refusal.contains(cause), "\(refusal)")
  }

  @Test("the column setting requires a roster, and adds a new column unless the name looks like a typo")
  func addsColumn() throws {
    let withNewColumn = try MergeResult(
      points: ["ann": 50], roster: "name,Lab 1\nann,3", settings: #"{"column": "Lab 2"}"#)
    #expect(withNewColumn.marks(in: "Lab 2") == ["50.00"])
    let withTypo = try MergeResult(points: ["ann": 50], roster: "name,Raft\nann,", settings: #"{"column": "Rfat"}"#)
    #expect(withTypo.refusal.contains("mean Raft?"))
    let withoutRoster = try MergeResult(points: ["ann": 50], roster: nil, settings: #"{"column": "Raft"}"#)
    #expect(withoutRoster.refusal.contains("no --roster"))
  }
}
