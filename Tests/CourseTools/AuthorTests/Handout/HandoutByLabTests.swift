import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import author
@testable import lab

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
    let handout = try Handout(of: Self.course, selection: LabSelection(through: through))
    for lesson in handout.withheld {
      let check = LeakCheck(of: try Self.course.sources(in: lesson.sourceFolder).map(\.text), given: [])
      let laterFiles = handout.labs.filter { file in
        Lesson.all.contains { $0.number > lesson.number && file.path.hasPrefix($0.labFolder + "/") }
      }
      #expect(laterFiles.flatMap(check.leaks).isEmpty, "lesson \(lesson.number)")
    }
  }

  /// Runs the body with a temporary student repository that contains the given lessons.
  private func withHandout(of lessons: String, _ body: (Checkout, Context) throws -> Void) throws {
    try withCheckout(of: []) { scratch in
      let folder = scratch.root.appending(path: "handout")
      _ = try HandoutCommand(parsing: [folder.path, "--labs", lessons]).make(from: Self.course)
      let handout = Checkout(root: folder)
      try body(handout, Context(checkout: handout, terminal: CapturedOutput().terminal))
    }
  }

  @Test("a hidden server is unlocked once the earlier lessons are done")
  func unlocksHiddenServer() throws {
    try withHandout(of: "1-2") { handout, context in
      let first = Lesson.all[0]
      let second = Lesson.all[1]
      let serverPath = "\(second.labFolder)/ReplicatingServer.swift"
      let realServer = try Self.course.text(of: serverPath)
      #expect(try handout.text(of: serverPath) != realServer)
      #expect(throws: CommandError.self) { try context.require(second, from: .labs) }
      let error = try #require(throws: CommandError.self) { try StartCommand(lesson: second).run(in: context) }
      #expect(error.message.hasPrefix("finish lesson 1 first: your current files have not been tested"))

      let passingResults = try handout.pointsTable(of: first).names.map {
        TestResult(test: $0, title: "", points: 1, section: "")
      }
      let suite = try handout.suiteChecksum(of: first)
      try context.updateProgress { $0.record(passingResults, of: first, isFullSuite: true, suite: suite) }
      #expect(try StartCommand(lesson: second).run(in: context))
      #expect(try handout.text(of: serverPath) == realServer)
      #expect(try LessonFiles(of: second, in: handout).files.first { $0.path == serverPath }?.state == .untouched)
    }
  }

  @Test("--early unlocks a hidden server immediately")
  func unlocksEarly() throws {
    try withHandout(of: "1-2") { handout, context in
      #expect(try StartCommand(lesson: Lesson.all[1], isEarly: true).run(in: context))
      try context.require(Lesson.all[1], from: .labs)
    }
  }

  @Test("an update adds one lesson, and adds a solution only on request")
  func updatesByOne() throws {
    try withHandout(of: "1") { handout, _ in
      func update(_ options: String...) throws -> HandoutUpdate {
        try HandoutCommand(parsing: [handout.root.path, "--update"] + options).update(from: Self.course)
      }
      let report = try update("--labs", "2")
      #expect(report.lessons == [2])
      #expect(!handout.exists("Sources/1-LeaderElection"))
      #expect(try update("--through", "1").text.contains(", with lesson 3 and the solution of lesson 1."))
    }
  }

  @Test("deleting or editing a placeholder does not affect when the real server is unlocked")
  func editedPlaceholder() throws {
    try withHandout(of: "1-2") { handout, context in
      let second = Lesson.all[1]
      let serverPath = "\(second.labFolder)/ReplicatingServer.swift"
      let edited = try handout.text(of: serverPath) + "// a remark\n"
      try FileManager.default.removeItem(at: handout.url(serverPath))
      #expect(throws: CommandError.self) { try StartCommand(lesson: second).run(in: context) }
      try handout.write(edited, to: serverPath)
      #expect(try StartCommand(lesson: second, isEarly: true).run(in: context))
      #expect(try handout.text(of: serverPath) == Self.course.text(of: serverPath))
      #expect(try handout.text(of: ".replaced/2-LogReplication/1/ReplicatingServer.swift") == edited)
    }
  }

  @Test("invalid lesson ranges are rejected", arguments: ["0", "2-1", "1-99", "a", "1-2-3", ""])
  func rejectsInvalidRange(range: String) throws {
    #expect(throws: CommandError.self) { try HandoutCommand(parsing: ["new", "--labs", range]) }
  }
}
