import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import author
@testable import lab

/// What students receive of the instructor's settings and files.
extension UpdateTests {
  private var lesson: Lesson { Lesson.all[0] }

  /// Creates a git repository that tracks all files of the course.
  private func addToGit(_ course: Checkout) throws {
    let git = try #require(Git(of: course))
    for command in [["init"], ["add", "--all"]] { _ = try git.requiredOutput(of: command) }
  }

  @Test("an update changes the rules only on request, and copies only the public settings")
  func keepsRules() throws {
    try withHandout { course, handout in
      try course.write("note", to: lesson.note)
      try course.write(
        #"{ rubric: { safetyCap: 50 }, withholdHints: true, withholdNotes: true, submissions: { a: "secret" } }"#,
        to: CourseSettings.file)
      #expect(try update(handout, from: course).text.contains("keeps its own marking rules"))
      #expect(try handout.settings.rubric == nil && handout.exists(lesson.hints) && handout.exists(lesson.note))

      let report = try update(handout, from: course, "--settings", course.url(CourseSettings.file).path).text
      #expect(report.contains("by a new rubric") && report.contains("The hints are withheld"))
      #expect(try !handout.text(of: CourseSettings.file).contains("secret"))
      try course.write("{ rubric: {} }", to: CourseSettings.file)
      #expect(try update(handout, from: course).changedRules.isEmpty)
      #expect(try handout.settings.rubric?.safetyCap == 50)
      #expect(!handout.exists(lesson.hints) && !handout.exists(lesson.note))
      #expect(throws: CommandError.failed("your instructor has withheld the hints")) { try handout.hints(of: lesson) }
    }
  }

  @Test("a partial settings file keeps the repository's other settings, and reveals no hidden test")
  func keepsOmittedSettings() throws {
    try withHandout { course, handout in
      try course.write("struct Votes { func late() {} }", to: "\(lesson.testFolder)/Votes.swift")
      try course.write("Votes/late 5", to: "\(lesson.testFolder)/points.txt")
      try course.write("Exam/nine 5", to: "\(lesson.testFolder)/Hidden/points.txt")
      for json in [
        "rubric: { safetyCap: 50 }", "withholdHints: true", #"rubric: { testWeights: { "1": { Exam: 0 } } }"#,
      ] {
        try course.write("{ \(json) }", to: "s.json")
        _ = try update(handout, from: course, "--settings", course.url("s.json").path)
      }
      let settings = try handout.settings
      #expect(settings.withholdHints && settings.rubric?.safetyCap == 50 && settings.rubric?.testWeights == [:])
    }
  }

  @Test("hidden tests are never handed out, and a public table must not list a private test", .requires("git"))
  func hidesTests() throws {
    try withHandout { course, handout in
      let code = "struct Exam { @Test func nine() {} }"
      try course.write(code, to: "\(lesson.testFolder)/Hidden/Exam.swift")
      try course.write("Exam/nine 5", to: "\(lesson.testFolder)/Hidden/points.txt")
      try addToGit(course)
      #expect(try update(handout, from: course).added.isEmpty)

      try course.write(code.replacing("Exam", with: "Quiz"), to: "\(lesson.testFolder)/Quiz.swift")
      #expect(try update(handout, from: course).added.isEmpty)
      try course.write("Quiz/nine 5", to: "\(lesson.testFolder)/points.txt")
      let error = #expect(throws: CommandError.self) { try update(handout, from: course) }
      #expect(error?.message.contains("would list Quiz/nine") == true)
    }
  }

  @Test("a failure of git never publishes untracked files", .requires("git"), arguments: ["index", "HEAD", "config"])
  func gitFailure(damaged: String) throws {
    try withHandout { course, handout in
      try addToGit(course)
      try course.write("private", to: "Notes/exam.md")
      #expect(try update(handout, from: course).added.isEmpty)
      try course.write("[damaged", to: ".git/\(damaged)")
      let error = #expect(throws: CommandError.self) { try update(handout, from: course) }
      #expect(error?.message.contains("`git ls-files` failed") == true && !handout.exists("Notes/exam.md"))
    }
  }
}
