import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Missing lesson files", .deadline)
struct MissingFilesTests {
  private let lesson = Lesson.all[0]

  private func loss(_ files: String...) throws -> MissingFiles? {
    try withCheckout(of: files) { MissingFiles(of: lesson, in: $0) }
  }

  @Test("nothing is missing from an unreleased or complete lesson")
  func missesNothing() throws {
    #expect(try loss() == nil)
    #expect(try loss("Labs/1-LeaderElection/A.swift", "Sources/1-LeaderElection/A.swift") == nil)
  }

  @Test("missing files are reported, with the commands that restore them")
  func namesFiles() throws {
    for loss in [
      try loss("Sources/1-LeaderElection/A.swift"), try loss("Tests/1-LeaderElection/A.swift"),
      try loss("Sources/1-LeaderElection/A.swift", "Labs/1-LeaderElection/README.md"),
    ] {
      #expect(loss?.part == .files)
      #expect(
        loss?.text == """
          Your folder Labs/1-LeaderElection is missing or contains no code. \
          Run `git restore Labs/1-LeaderElection` to recover the last commit, \
          or `swift run lab start 1` to get the original files.
          """)
    }
  }

  @Test("a missing solution is reported, but does not block the student")
  func namesSolution() throws {
    let loss = try loss("Labs/1-LeaderElection/A.swift", "Tests/Zoo/1-LeaderElection/E01.bug")
    #expect(loss?.part == .solution)
    #expect(loss?.text.contains("`git restore Sources/1-LeaderElection` to recover the last commit") == true)
  }

  @Test("a withheld solution is not reported as missing")
  func missesNoSolution() throws {
    #expect(try loss("Labs/1-LeaderElection/A.swift", "Tests/1-LeaderElection/A.swift") == nil)
  }
}
