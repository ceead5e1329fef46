import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The Git commit that a grade folder records", .deadline, .requires("git"))
struct CourseRevisionTests {
  /// A plan for a course with the digest `course`. `stored` is the plan that the grade folder already has.
  private func plan(course: String = "x", stored: GradingPlan? = nil) throws -> GradingPlan {
    try GradingPlan.sample(for: .sample("--labs 1 --seed-base 7"), course: course, stored: stored)
  }

  /// Commits all files, and returns the commit's hash.
  private func commitAll(in folder: Checkout) throws -> String {
    let git = try #require(Git(of: folder))
    let author = ["-c", "user.name=a", "-c", "user.email=a@localhost", "-c", "commit.gpgsign=false"]
    for command in [["init", "-q"], ["add", "."], author + ["commit", "-qm", "a"]] {
      _ = try git.requiredOutput(of: command)
    }
    return try git.requiredOutput(of: ["rev-parse", "HEAD"]).trimmed
  }

  @Test("a folder keeps the first commit that has no local edits, and its error messages quote it")
  func recordsCommit() throws {
    try withCheckout(of: ["Package.swift"]) { folder in
      var stored = try plan()
      try stored.recordRevision(of: folder)
      #expect(stored.revision == nil && stored.adviceForOtherTests.contains("git reflog"))

      let firstCommit = try commitAll(in: folder)
      try folder.write("", to: "Tests/Hidden/Exam.swift")
      try stored.recordRevision(of: folder)
      let message = #expect(throws: CommandError.self) { try plan(course: "y", stored: stored) }?.message ?? ""
      #expect(message.contains("commit \(firstCommit.prefix(12)), with local edits") && !message.contains("reflog"))
      #expect(message.contains("git worktree add ../old-course \(firstCommit.prefix(12))"))

      let secondCommit = try commitAll(in: folder)
      try folder.write("", to: "notes.txt")
      try stored.recordRevision(of: folder)
      _ = try commitAll(in: folder)
      var nextPlan = try plan(stored: JSONDecoder().decode(GradingPlan.self, from: Data(stored.json().utf8)))
      try nextPlan.recordRevision(of: folder)
      #expect(nextPlan.revision == CourseRevision(commit: secondCommit, hasLocalEdits: false))

      let submission = Submission(name: "ann", files: [:], remarks: [])
      #expect(
        try nextPlan.difference(from: plan()) == nil && nextPlan.digest(of: submission) == plan().digest(of: submission)
      )
    }
  }
}
