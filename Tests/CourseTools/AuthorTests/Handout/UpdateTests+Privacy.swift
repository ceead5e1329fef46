import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import author
@testable import lab

/// What students receive of the instructor's settings and files when `lab handout --update` updates their repository.
extension UpdateTests {
  private var lesson: Lesson { Lesson.all[0] }

  /// Creates a git repository that tracks all files of the course.
  private func addToGit(_ course: Checkout) throws {
    let git = try #require(Git(of: course))
    for command in [["init"], ["add", "--all"]] { _ = try git.requiredOutput(of: command) }
  }

  @Test("an update gives the course's rubric to a repository that has none")
  func addsRubric() throws {
    try withStudentRepo { course, studentRepo in
      try studentRepo.write("{ withholdHints: false }", to: CourseSettings.file)
      try course.write("{ rubric: { safetyCap: 50 } }", to: CourseSettings.file)
      #expect(try update(studentRepo, from: course).text.contains("by a new rubric"))
      #expect(try studentRepo.settings.rubric.safetyCap == 50)
    }
  }

  @Test("an update changes the marking rules only on request, and copies only the public settings")
  func keepsMarkingRules() throws {
    try withStudentRepo { course, studentRepo in
      try course.write("note", to: lesson.note)
      try course.write(
        #"{ rubric: { safetyCap: 50 }, withholdHints: true, withholdNotes: true, submissions: { a: "secret" } }"#,
        to: CourseSettings.file)
      #expect(try update(studentRepo, from: course).text.contains("keeps its own marking rules"))
      #expect(
        try studentRepo.settings.rubric == Rubric() && studentRepo.exists(lesson.hints)
          && studentRepo.exists(lesson.note))

      let report = try update(studentRepo, from: course, "--settings", course.url(CourseSettings.file).path).text
      #expect(report.contains("by a new rubric") && report.contains("The hints are withheld"))
      #expect(try !studentRepo.text(of: CourseSettings.file).contains("secret"))
      try course.write("{ rubric: {} }", to: CourseSettings.file)
      #expect(try update(studentRepo, from: course).changedRules.isEmpty)
      #expect(try studentRepo.settings.rubric.safetyCap == 50)
      #expect(!studentRepo.exists(lesson.hints) && !studentRepo.exists(lesson.note))
      #expect(throws: CommandError.failed("your instructor has withheld the hints")) {
        try studentRepo.hints(of: lesson)
      }
    }
  }

  @Test("a partial settings file keeps the repository's other settings, and reveals no hidden test")
  func keepsOmittedSettings() throws {
    try withStudentRepo { course, studentRepo in
      try course.write("struct Votes { func late() {} }", to: "\(lesson.testFolder)/Votes.swift")
      try course.write("Votes/late 5", to: "\(lesson.testFolder)/points.txt")
      try course.write("Exam/nine 5", to: "\(lesson.testFolder)/Hidden/points.txt")
      for json in [
        "rubric: { safetyCap: 50 }", "withholdHints: true", #"rubric: { testWeights: { "1": { Exam: 0 } } }"#,
      ] {
        try course.write("{ \(json) }", to: "s.json")
        _ = try update(studentRepo, from: course, "--settings", course.url("s.json").path)
      }
      let settings = try studentRepo.settings
      #expect(settings.withholdHints && settings.rubric.safetyCap == 50 && settings.rubric.testWeights == [:])
    }
  }

  @Test(
    "hidden tests are never handed out, and a public points table must not list an untracked test", .requires("git"))
  func hidesTests() throws {
    try withStudentRepo { course, studentRepo in
      let code = "struct Exam { @Test func nine() {} }"
      try course.write(code, to: "\(lesson.testFolder)/Hidden/Exam.swift")
      try course.write("Exam/nine 5", to: "\(lesson.testFolder)/Hidden/points.txt")
      try addToGit(course)
      #expect(try update(studentRepo, from: course).added.isEmpty)

      try course.write(code.replacing("Exam", with: "Quiz"), to: "\(lesson.testFolder)/Quiz.swift")
      #expect(try update(studentRepo, from: course).added.isEmpty)
      try course.write("Quiz/nine 5", to: "\(lesson.testFolder)/points.txt")
      let error = #expect(throws: CommandError.self) { try update(studentRepo, from: course) }
      #expect(error?.message.contains("would list Quiz/nine") == true)
    }
  }

  @Test("a failure of git never publishes untracked files", .requires("git"), arguments: ["index", "HEAD", "config"])
  func gitFailure(damaged: String) throws {
    try withStudentRepo { course, studentRepo in
      try addToGit(course)
      try course.write("private", to: "Notes/exam.md")
      #expect(try update(studentRepo, from: course).added.isEmpty)
      try course.write("[damaged", to: ".git/\(damaged)")
      let error = #expect(throws: CommandError.self) { try update(studentRepo, from: course) }
      #expect(error?.message.contains("`git ls-files` failed") == true && !studentRepo.exists("Notes/exam.md"))
    }
  }
}
