import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

/// An instructor's settings file overrides only the course's settings that it names.
@Suite("Partial settings", .deadline)
struct PartialSettingsTests {
  private static let weights: [Int: [String: Double]] = [1: ["A": 2, "A/a": 3], 2: ["Logs": 2]]

  /// Runs the body with a course whose own settings have `weights`, a safety cap of 40, and no hints.
  private func withCourse<Value>(_ body: (Checkout) throws -> Value) throws -> Value {
    let lesson = Lesson.all[0]
    return try withCheckout(of: ["\(lesson.labFolder)/A.swift"]) { course in
      try course.write("A/a 90\nB/b 10\n", to: "\(lesson.testFolder)/points.txt")
      try course.write("Exam/nine 5\n", to: "\(lesson.testFolder)/Hidden/points.txt")
      let rubric = #"{ safetyCap: 40, testWeights: { "1": { A: 2, "A/a": 3 }, "2": { Logs: 2 } } }"#
      try course.write("{ rubric: \(rubric), withholdHints: true }", to: CourseSettings.file)
      return try body(course)
    }
  }

  private func settingsAfterApplying(_ json: String) throws -> CourseSettings {
    try withCourse { course in
      try course.write("{ \(json) }", to: "s.json")
      return try course.settings(for: Lesson.all, applying: course.url("s.json"))
    }
  }

  @Test(
    "a file changes nothing that it omits",
    arguments: ["", "late: { percentPerDay: 1 }", "withholdNotes: true", "rubric: { componentWeight: 1 }"])
  func keepsOmittedSettings(json: String) throws {
    let settings = try settingsAfterApplying(json)
    #expect(settings.withholdHints && settings.rubric.safetyCap == 40 && settings.rubric.testWeights == Self.weights)
  }

  @Test("test weights change individually, and are removed only explicitly")
  func mergesWeights() throws {
    /// The weights after applying these JSON fields to lab 1's weights, and `others` to the rest of the rubric.
    func weights(_ lab: String, with others: String = "") throws -> [Int: [String: Double]]? {
      try settingsAfterApplying(#"rubric: { testWeights: { "1": { \#(lab) } }, \#(others) }"#).rubric.testWeights
    }
    #expect(try weights("Exam: 0") == [1: ["A": 2, "A/a": 3, "Exam": 0], 2: ["Logs": 2]])
    #expect(try weights("A: 0")?[1] == ["A": 0])
    #expect(try weights("") == [2: ["Logs": 2]])
    // A rubric that has every key is complete, so it replaces the course's weights.
    let otherKeys = "safetyCap: 1, maxConventionCost: 1, componentWeight: 1, onlyUnforgeable: false"
    #expect(try weights("B: 2", with: otherKeys) == [1: ["B": 2]])
    for invalidWeights in ["Exan: 0", "A: 0, B: 0"] {
      #expect(throws: CommandError.self) { try weights(invalidWeights) }
    }
  }

  @Test("a test that is withdrawn with the weight 0 neither lowers the mark nor remains to be fixed")
  func withdrawnTest() throws {
    try withCourse { course in
      let lesson = Lesson.all[0]
      let failure = Failure(property: "Votes", section: "", category: .safety, holes: [], headline: "", report: "")
      let results = [("A/a", 90, []), ("B/b", 10, [failure]), ("Exam/nine", 5, [failure])].map {
        TestResult(test: $0, title: "", points: $1, section: "", failures: $2)
      }
      var progress = Progress()
      progress.record(results, of: lesson, isFullSuite: true)
      try course.save(progress)
      #expect(try LessonStatus(of: lesson, in: course).mark.value == 40)
      try course.write(#"{ rubric: { testWeights: { "1": { B: 0, "Exam/nine": 0 } } } }"#, to: CourseSettings.file)
      let status = try LessonStatus(of: lesson, in: course)
      #expect(status.mark.value == 100 && status.next == nil)
    }
  }
}
