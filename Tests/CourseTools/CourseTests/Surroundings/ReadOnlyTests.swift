import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("A read-only checkout", .deadline)
struct ReadOnlyTests {
  private let lesson = Lesson.all[0]

  /// Simulates a read-only checkout with files in place of folders and a folder in place of a file. Permissions would
  /// not work, because the tests may run as root.
  private func withReadOnlyCheckout(_ body: (Context, CapturedOutput) throws -> Void) throws {
    let knownBugs = Lesson.all.map { "\($0.zooFolder)/E01.bug" }
    try withCheckout(of: [".build", "\(Progress.file)/.keep"] + knownBugs) { checkout in
      try checkout.write("// hole 1.1\nx\n// end of hole 1.1\n", to: "Sources/1-LeaderElection/A.swift")
      try checkout.write("hole(\"1.1\")\n", to: "Labs/1-LeaderElection/A.swift")
      try checkout.write("| 1.1 | a |\n", to: "Labs/1-LeaderElection/README.md")
      try checkout.write("## 1.1 A majority\n1. a\n2. b\n3. c\n", to: lesson.hints)
      let printed = CapturedOutput()
      let originalEntries = checkout.entries(in: "")
      try body(Context(checkout: checkout, terminal: printed.terminal), printed)
      #expect(checkout.entries(in: "") == originalEntries)
    }
  }

  @Test("`lab map` shows the overview of the lessons")
  func showsMap() throws {
    try withReadOnlyCheckout { context, printed in
      let isSuccess = try MapCommand().run(in: context)
      #expect(isSuccess)
      #expect(printed.standardOutput.contains("1  Leader election"))
      #expect(printed.standardError.isEmpty)
    }
  }

  @Test("a hint is shown, with a warning that it was not recorded")
  func showsHint() throws {
    try withReadOnlyCheckout { context, printed in
      let isSuccess = try HintCommand(target: .hole("1.1", of: lesson)).run(in: context)
      #expect(isSuccess)
      #expect(printed.standardOutput.contains("  1. a\n"))
      #expect(printed.standardError.contains("this hint was not recorded"))
      #expect(try HintCommand(target: .lesson(lesson)).run(in: context))
    }
  }

  @Test("the comparison with the solution is shown")
  func showsDifference() throws {
    try withReadOnlyCheckout { context, printed in
      let isSuccess = try DiffCommand(lesson: lesson, spoil: true).run(in: context)
      #expect(isSuccess)
      #expect(printed.standardOutput.contains("Hole 1.1"))
      #expect(printed.standardError.isEmpty)
    }
  }

  @Test("a command that needs to write reports the path that it cannot write")
  func refusesToStart() throws {
    try withReadOnlyCheckout { context, _ in
      let error = try #require(throws: CommandError.self) { try StartCommand(lesson: lesson).run(in: context) }
      #expect(error.kind == .environment)
      #expect(error.message.contains(".build/lab"))
    }
  }
}
