import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import author
@testable import lab

/// `lab handout` generates a student repository with the labs in `--labs`, and the solutions up to lesson `--through`.
/// Sets of lessons are written as for `--labs`, such as "1-3,9". `asOption` produces that notation.
@Suite("A student repository is a set of labs", .deadline)
struct LabSelectionTests {
  @Test(
    "a repository has exactly the solutions that its labs need",
    arguments: [
      ("1-3,9", "1-3,9", ""), ("9", "1-3,9", "1-3"), ("7", "1-5,7", "1-5"), ("4,9", "1-4,9", "1-3"),
      ("6,8", "1-8", "1-5,7"), ("3-4", "1-4", "1-2"),
    ])
  func solutions(labs: String, lessons: String, solutions: String) throws {
    let selection = try LabSelection(assigning: Lesson.list(labs))
    #expect(selection.lessons.asOption == lessons && selection.solutions.asOption == solutions)
  }

  @Test(
    "a needed solution that contains answers to an assigned lab is refused, with a list that works",
    arguments: [("1,3", "1-3"), ("2,9", "2-3,9"), ("5,8", "5-8")])
  func rejectsRevealingSolution(labs: String, suggestion: String) throws {
    let error = #expect(throws: CommandError.self) { try LabSelection(assigning: Lesson.list(labs)) }
    #expect(error?.message.hasSuffix("use --labs \(suggestion)") == true)
    #expect(try LabSelection(assigning: Lesson.list(suggestion)).assigned.asOption == suggestion)
  }

  @Test(
    "an update adds what was asked for, and never a lesson that was left out",
    arguments: [
      ("1-2", "", "1-3", ""), ("1-3", "--labs 9", "1-9", ""), ("1-3", "--labs 1-3,9", "1-3,9", ""),
      ("1-3,9", "", "1-3,9", ""), ("1-3,9", "--labs 9", "1-3,9", ""), ("1-3,9", "--labs 5", "1-5,9", ""),
      ("1-3,9", "--through 9", "1-3,9", "1-3,9"), ("1", "--labs 1 --through 3", "1-3", "1-3"),
      ("7", "", "1-5,7", "1-5"), ("7", "--labs 8", "1-8", "1-5"),
    ])
  func updates(labs: String, options: String, lessons: String, solutions: String) throws {
    try UpdateTests().withStudentRepo(labs: labs) { course, studentRepo in
      let arguments = [studentRepo.root.path, "--update"] + options.split(separator: " ").map(String.init)
      _ = try HandoutCommand(parsing: arguments[...]).update(from: course)
      let labLessons = Lesson.all.filter(studentRepo.hasLab)
      let solvedLessons = Lesson.all.filter { studentRepo.exists($0.sourceFolder) }
      #expect(labLessons.asOption == lessons && solvedLessons.asOption == solutions)
      let manifestLine = "= (solutions: \(solvedLessons.map(\.number)), labs: \(labLessons.map(\.number)))\n"
      #expect(try studentRepo.text(of: "Package.swift").contains(manifestLine))
    }
  }

  @Test(
    "an optional lab that replaces required ones is assigned, and nothing mentions the omitted lessons' files",
    .disabled(if: Checkout.repository.isRejectedByGit, "git cannot read this checkout"))
  func withGap() throws {
    try withCheckout(of: []) { scratch in
      let studentRepo = Checkout(root: scratch.url("handout"))
      let report = try HandoutCommand(parsing: [studentRepo.root.path, "--labs", "3,9"]).make(from: .repository)
      // A leak quotes a withheld solution, and a spoiler is a lab that reveals answers to earlier lessons.
      #expect(report.leaks.isEmpty && report.spoilers.isEmpty)
      let omitted = try Lesson.list("4-8")
      #expect(studentRepo.files(below: "").filter { path in omitted.contains { $0.owns(path) } } == [])
      let map = try CourseMap(of: studentRepo)
      #expect(map.entries.filter(map.isAssigned).map(\.lesson).asOption == "3,9")
      let context = Context(checkout: studentRepo, terminal: CapturedOutput().terminal)
      let error = #expect(throws: CommandError.self) { try StartCommand(lesson: omitted[0]).run(in: context) }
      #expect(error?.message == "lesson 4 has not been handed out; this repository has lessons 1 to 3 and 9")
      let nextSteps = NextSteps(
        lesson: try Lesson.named("3"), checkout: studentRepo, isFullSuite: true, usesCustomSeeds: true
      ).text
      #expect(
        nextSteps.matches(of: /Start lesson .*/).map(\.0) == ["Start lesson 9 (quorum journal): swift run lab start 9"])
    }
  }
}
