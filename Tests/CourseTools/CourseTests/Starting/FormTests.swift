import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("The two forms of a lesson", .deadline)
struct FormTests {
  private let lesson = Lesson.all[0]

  /// Runs the body in a checkout with two lessons, their solutions, and an empty server for each.
  private func withLessons(_ body: (Checkout, Context) throws -> Void) throws {
    try withCheckout(of: Lesson.all.map { "\($0.zooFolder)/E01.bug" }) { checkout in
      for lesson in Lesson.all.prefix(2) {
        try checkout.write("solution", to: "\(lesson.sourceFolder)/A.swift")
        try checkout.write("solution", to: "\(lesson.labFolder)/A.swift")
        try checkout.write("read", to: lesson.handout)
        try checkout.write("empty", to: "\(lesson.emptyServerFolder)/Server.swift")
      }
      try body(checkout, Context(checkout: checkout, terminal: CapturedOutput().terminal))
    }
  }

  /// Runs `lab start`, and expects it to succeed.
  private func start(_ lesson: Lesson, in form: Form? = nil, _ context: Context) throws {
    #expect(try StartCommand(lesson: lesson, form: form).run(in: context))
  }

  @Test("switching forms in either direction loses no work")
  func switchingKeepsWork() throws {
    try withLessons { checkout, context in
      try checkout.write("my guided work", to: "Labs/1-LeaderElection/A.swift")
      try start(lesson, in: .open, context)
      #expect(checkout.form(of: lesson) == .open)
      #expect(try checkout.text(of: "Labs/1-LeaderElection/Open/Server.swift") == "empty")
      #expect(checkout.swiftFiles(in: lesson.labFolder) == ["Open/Server.swift"])

      try checkout.write("my design", to: "Labs/1-LeaderElection/Open/Server.swift")
      try checkout.write("my notes", to: "Labs/1-LeaderElection/Open/Parts/notes.txt")
      try start(lesson, context)
      #expect(try checkout.text(of: "Labs/1-LeaderElection/Open/Server.swift") == "my design")

      for _ in 1...2 {
        try start(lesson, in: .guided, context)
        #expect(try checkout.text(of: "Labs/1-LeaderElection/A.swift") == "my guided work")
        #expect(checkout.swiftFiles(in: lesson.labFolder) == ["A.swift"])
        try start(lesson, in: .open, context)
        #expect(try checkout.text(of: "Labs/1-LeaderElection/Open/Server.swift") == "my design")
        #expect(try checkout.text(of: "Labs/1-LeaderElection/Open/Parts/notes.txt") == "my notes")
      }
    }
  }

  @Test("a conflicting file is not overwritten")
  func overwritesNothing() throws {
    try withLessons { checkout, context in
      try checkout.write("from another time", to: "Labs/.guided/1-LeaderElection/A.swift")
      let error = try #require(throws: CommandError.self) { try start(lesson, in: .open, context) }
      #expect(error.message.contains("Labs/.guided/1-LeaderElection/A.swift already exists"))
      #expect(try checkout.text(of: "Labs/.guided/1-LeaderElection/A.swift") == "from another time")
      #expect(checkout.form(of: lesson) == .guided)
    }
  }

  @Test("if any file conflicts, no file is moved")
  func movesAllOrNothing() throws {
    try withLessons { checkout, context in
      try start(lesson, in: .open, context)
      try checkout.write("my design", to: "Labs/1-LeaderElection/Open/Server.swift")
      try checkout.write("a copy", to: "Labs/1-LeaderElection/A.swift")
      try checkout.write("from another time", to: "Labs/.open/1-LeaderElection/A.swift")
      for _ in 1...2 {
        #expect(throws: CommandError.self) { try start(lesson, in: .guided, context) }
        #expect(checkout.form(of: lesson) == .open)
        #expect(try checkout.text(of: "Labs/1-LeaderElection/Open/Server.swift") == "my design")
        #expect(try checkout.text(of: "Labs/.guided/1-LeaderElection/A.swift") == "solution")
      }
    }
  }

  @Test("a guided lesson needs the reference solution of an earlier open-form lesson")
  func guidedAfterOpen() throws {
    try withLessons { checkout, context in
      let secondLesson = Lesson.all[1]
      try start(lesson, in: .open, context)
      // Even with `--mine`, a guided lesson 2 is built on the reference solution for lesson 1.
      #expect(checkout.ownLessons(for: secondLesson, .allLabs) == [secondLesson])
      try start(secondLesson, in: .open, context)
      #expect(checkout.ownLessons(for: secondLesson, .allLabs) == [lesson, secondLesson])

      try FileManager.default.removeItem(at: checkout.url("Sources/1-LeaderElection"))
      try FileManager.default.removeItem(at: checkout.url("Sources/2-LogReplication"))
      try context.require(secondLesson, from: .labs)
      try FormChange(lesson: secondLesson, checkout: checkout).switchTo(.guided)
      let error = try #require(throws: CommandError.self) { try context.require(secondLesson, from: .labs) }
      #expect(error.message.contains("`swift run lab start 2 --open`"))
    }
  }

  @Test("a guided lesson that does not depend on an open-form lesson does not need its reference solution")
  func independentOfOpenLesson() throws {
    // Lesson 8 depends on lesson 6, and lesson 7 does not.
    let service = Lesson.all[5]
    let availability = Lesson.all[6]
    let reads = Lesson.all[7]
    try withCheckout(of: Lesson.all.map { "\($0.labFolder)/A.swift" } + ["\(service.openFolder)/B.swift"]) { checkout in
      // This returns an open-form lesson whose components the guided lesson needs, and that has no reference solution.
      #expect(checkout.lessonLackingComponents(for: availability, .labs) == nil)
      #expect(checkout.lessonLackingComponents(for: reads, .labs) == service)
    }
  }

  @Test("the tests of a lesson's open form are worth 100 points", arguments: Lesson.all)
  func totalIsHundred(lesson: Lesson) throws {
    let tests = try Checkout.repository.pointsTable(of: lesson, in: .open)
    #expect(tests.names.reduce(0) { $0 + (tests.points[$1] ?? 0) } == 100)
    // The tests of the suite `Safety` have no points, and can only trigger the cap.
    #expect(tests.names.allSatisfy { (tests.points[$0] == 0) == PointsTable.isSafetyTest($0) })
    #expect(try tests.names.count < Checkout.repository.pointsTable(of: lesson).names.count)
  }
}
