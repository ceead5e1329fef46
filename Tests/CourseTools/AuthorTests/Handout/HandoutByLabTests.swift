import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import author
@testable import lab

/// `lab handout` generates a student repository, a `Handout`. A lab's server can reveal answers to earlier labs, so it
/// is hidden behind a placeholder file until the student has finished those.
@Suite(
  "Releasing one lab at a time", .deadline,
  .disabled(if: Checkout.repository.isRejectedByGit, "git cannot read this checkout")
)
struct HandoutByLabTests {
  private static let course = Checkout.repository

  @Test(
    "no lab in a student repository reveals answers to an earlier one",
    arguments: TestSize.choose(quick: [0], full: [0, 2]))
  func revealsNoAnswers(through: Int) throws {
    // The solutions of lessons 1 to `through` are included, and the others are withheld.
    let studentRepo = try Handout(of: Self.course, selection: LabSelection(through: through))
    for lesson in studentRepo.withheld {
      let check = LeakCheck(of: try Self.course.sources(in: lesson.sourceFolder).map(\.text), given: [])
      let laterFiles = studentRepo.labs.filter { file in
        Lesson.all.contains { $0.number > lesson.number && file.path.hasPrefix($0.labFolder + "/") }
      }
      #expect(laterFiles.flatMap(check.leaks).isEmpty, "lesson \(lesson.number)")
    }
  }

  /// Runs the body with a temporary student repository that contains the given lessons.
  private func withStudentRepo(of lessons: String, _ body: (Checkout, Context) throws -> Void) throws {
    try withCheckout(of: []) { scratch in
      let folder = scratch.root.appending(path: "handout")
      _ = try HandoutCommand(parsing: [folder.path, "--labs", lessons]).make(from: Self.course)
      let studentRepo = Checkout(root: folder)
      try body(studentRepo, Context(checkout: studentRepo, terminal: CapturedOutput().terminal))
    }
  }

  @Test("a hidden server is unlocked once the earlier lessons are done")
  func unlocksHiddenServer() throws {
    try withStudentRepo(of: "1-2") { studentRepo, context in
      let first = Lesson.all[0]
      let second = Lesson.all[1]
      let serverPath = "\(second.labFolder)/ReplicatingServer.swift"
      let realServer = try Self.course.text(of: serverPath)
      #expect(try studentRepo.text(of: serverPath) != realServer)
      // `require` throws unless the lesson can be built.
      #expect(throws: CommandError.self) { try context.require(second, from: .labs) }
      let error = try #require(throws: CommandError.self) { try StartCommand(lesson: second).run(in: context) }
      #expect(error.message.hasPrefix("finish lesson 1 first: your current files have not been tested"))

      let passingResults = try studentRepo.pointsTable(of: first).names.map {
        TestResult(test: $0, title: "", points: 1, section: "")
      }
      let suite = try studentRepo.suiteChecksum(of: first)
      try context.updateProgress { $0.record(passingResults, of: first, isFullSuite: true, suite: suite) }
      #expect(try StartCommand(lesson: second).run(in: context))
      #expect(try studentRepo.text(of: serverPath) == realServer)
      #expect(try LessonFiles(of: second, in: studentRepo).files.first { $0.path == serverPath }?.state == .untouched)
    }
  }

  @Test("--early unlocks a hidden server immediately")
  func unlocksEarly() throws {
    try withStudentRepo(of: "1-2") { studentRepo, context in
      #expect(try StartCommand(lesson: Lesson.all[1], isEarly: true).run(in: context))
      try context.require(Lesson.all[1], from: .labs)
    }
  }

  @Test("an update adds one lesson, and adds a solution only on request")
  func updatesByOne() throws {
    try withStudentRepo(of: "1") { studentRepo, _ in
      func update(_ options: String...) throws -> HandoutUpdate {
        try HandoutCommand(parsing: [studentRepo.root.path, "--update"] + options).update(from: Self.course)
      }
      let report = try update("--labs", "2")
      #expect(report.lessons == [2])
      #expect(!studentRepo.exists("Sources/1-LeaderElection"))
      #expect(try update("--through", "1").text.contains(", with lesson 3 and the solution of lesson 1."))
    }
  }

  @Test("deleting or editing a placeholder does not affect when the real server is unlocked")
  func editedPlaceholder() throws {
    try withStudentRepo(of: "1-2") { studentRepo, context in
      let second = Lesson.all[1]
      let serverPath = "\(second.labFolder)/ReplicatingServer.swift"
      let edited = try studentRepo.text(of: serverPath) + "// a remark\n"
      try FileManager.default.removeItem(at: studentRepo.url(serverPath))
      #expect(throws: CommandError.self) { try StartCommand(lesson: second).run(in: context) }
      try studentRepo.write(edited, to: serverPath)
      #expect(try StartCommand(lesson: second, isEarly: true).run(in: context))
      #expect(try studentRepo.text(of: serverPath) == Self.course.text(of: serverPath))
      #expect(try studentRepo.text(of: ".replaced/2-LogReplication/1/ReplicatingServer.swift") == edited)
    }
  }

  @Test("invalid lesson ranges are rejected", arguments: ["0", "2-1", "1-99", "a", "1-2-3", ""])
  func rejectsInvalidRange(range: String) throws {
    #expect(throws: CommandError.self) { try HandoutCommand(parsing: ["new", "--labs", range]) }
  }
}
