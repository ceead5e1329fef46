import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Files with Windows line endings", .deadline)
struct LineEndTests {
  private let lesson = Lesson.all[0]
  private let solution = "func f() -> Bool {\n  // hole 1.1: return false\n  return true\n  // end of hole 1.1\n}\n"
  private let starterCode = "func f() -> Bool {\n  return hole(\"1.1\", false)\n}\n"

  /// Runs the body in a checkout whose files have CRLF line endings.
  private func withWindowsCheckout(_ body: (Checkout) throws -> Void) throws {
    try withCheckout(of: []) { checkout in
      let texts = [
        "Sources/1-LeaderElection/A.swift": solution, "Labs/1-LeaderElection/A.swift": starterCode,
        "Labs/1-LeaderElection/README.md": "# Lab 1\n\n| hole | |\n| --- | --- |\n| 1.1 | a majority |\n",
        "Notes/Hints/1-leader-election.md": "# Hints\n\n## 1.1 A majority\n\n1. Half?\n2. §5.2\n3. More:\n\n       a\n",
        "Tests/1-LeaderElection/points.txt": "# Points\nVotes/late 2\n",
      ]
      for (path, text) in texts { try checkout.write(text.replacing("\n", with: "\r\n"), to: path) }
      try body(checkout)
    }
  }

  @Test("hole markers, labs and points tables are read")
  func reads() throws {
    try withWindowsCheckout { checkout in
      let labs = LabFiles(lesson: lesson, checkout: checkout)
      #expect(try labs.markerErrors().isEmpty)
      let starterFiles = try labs.starterFiles()
      #expect(starterFiles.map(\.text) == [starterCode])
      #expect(try checkout.openHoles(of: lesson).map(\.location) == ["Labs/1-LeaderElection/A.swift:2"])
      #expect(try checkout.holeCount(of: lesson) == 1)
      #expect(try checkout.pointsTable(of: lesson).names == ["Votes/late"])
      #expect(try checkout.suiteSize(of: lesson) == SuiteSize(tests: 1, points: 2))
      #expect(try LessonFiles(of: lesson, in: checkout).files.map(\.state) == [.untouched])
    }
  }

  @Test("hints and progress are read, and a comparison ignores line endings")
  func showsHints() throws {
    try withWindowsCheckout { checkout in
      let printed = CapturedOutput()
      let context = Context(checkout: checkout, terminal: printed.terminal)
      #expect(try HintCommand(target: .hole("1.1", of: lesson), mode: .all).run(in: context))
      #expect(printed.standardOutput.contains("  3. More:\n\n         a\n"))
      let progress = try checkout.text(of: Progress.file).replacing("\n", with: "\r\n")
      try checkout.write(progress, to: Progress.file)
      #expect(try checkout.progress.hintsShown(for: "1.1") == 3)
      // A hunk's `own` lines are the student's.
      let hunks = try SolutionComparison(of: lesson, in: checkout).passages
      #expect(hunks.map(\.own) == [["  return hole(\"1.1\", false)"]])
      #expect(hunks.map(\.solution) == [["  return true"]])
    }
  }

  @Test("git uses LF line endings in every checkout")
  func hasAttributes() throws {
    #expect(try Checkout.repository.text(of: ".gitattributes").contains("* text=auto eol=lf\n"))
  }
}
