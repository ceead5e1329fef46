import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The commit of a grade folder", .deadline, .requires("git"))
struct CourseRevisionTests {
  private func plan(course: String = "x", stored: GradingPlan? = nil) throws -> GradingPlan {
    let options = try GradeOptions(parsing: ["a", "--output", "b", "--labs", "1", "--seed-base", "7"])
    return try GradingPlan(for: options, course: course, tools: .init(compiler: "Swift", sandbox: 7), stored: stored)
  }

  private func commit(in folder: Checkout) throws -> String {
    let git = try #require(Git(of: folder))
    let author = ["-c", "user.name=a", "-c", "user.email=a@localhost", "-c", "commit.gpgsign=false"]
    for command in [["init", "-q"], ["add", "."], author + ["commit", "-qm", "a"]] {
      _ = try git.requiredOutput(of: command)
    }
    return try git.requiredOutput(of: ["rev-parse", "HEAD"]).trimmed
  }

  @Test("a folder keeps the first commit that has no local edits, and its refusals quote it")
  func records() throws {
    try withCheckout(of: ["Package.swift"]) { folder in
      var stored = try plan()
      try stored.recordRevision(of: folder)
      #expect(stored.revision == nil && stored.adviceForOtherTests.contains("git reflog"))

      let first = try commit(in: folder)
      try folder.write("", to: "Tests/Hidden/Exam.swift")
      try stored.recordRevision(of: folder)
      let message = #expect(throws: CommandError.self) { try plan(course: "y", stored: stored) }?.message ?? ""
      #expect(message.contains("commit \(first.prefix(12)), with local edits") && !message.contains("reflog"))
      #expect(message.contains("git worktree add ../old-course \(first.prefix(12))"))

      let second = try commit(in: folder)
      try folder.write("", to: "notes.txt")
      try stored.recordRevision(of: folder)
      _ = try commit(in: folder)
      var next = try plan(stored: JSONDecoder().decode(GradingPlan.self, from: Data(stored.json().utf8)))
      try next.recordRevision(of: folder)
      #expect(next.revision == CourseRevision(commit: second, hasLocalEdits: false))

      let submission = Submission(name: "ann", files: [:], remarks: [])
      #expect(try next.difference(from: plan()) == nil && next.digest(of: submission) == plan().digest(of: submission))
    }
  }
}
