import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Missing lesson files", .deadline)
struct MissingFilesTests {
  private let lesson = Lesson.all[0]

  /// What is reported as missing from a checkout that has only these files.
  private func missingFiles(given files: String...) throws -> MissingFiles? {
    try withCheckout(of: files) { MissingFiles(of: lesson, in: $0) }
  }

  @Test("nothing is missing from an unreleased or complete lesson")
  func nothingMissing() throws {
    #expect(try missingFiles() == nil)
    #expect(try missingFiles(given: "Labs/1-LeaderElection/A.swift", "Sources/1-LeaderElection/A.swift") == nil)
  }

  @Test("missing files are reported, with the commands that restore them")
  func missingLab() throws {
    for missing in [
      try missingFiles(given: "Sources/1-LeaderElection/A.swift"),
      try missingFiles(given: "Tests/1-LeaderElection/A.swift"),
      try missingFiles(given: "Sources/1-LeaderElection/A.swift", "Labs/1-LeaderElection/README.md"),
    ] {
      #expect(missing?.part == .files)
      #expect(
        missing?.text == """
          Your folder Labs/1-LeaderElection is missing or contains no code. \
          Run `git restore Labs/1-LeaderElection` to recover the last commit, \
          or `swift run lab start 1` to get the original files.
          """)
    }
  }

  @Test("a missing solution is reported, but does not block the student")
  func missingSolution() throws {
    let missing = try missingFiles(given: "Labs/1-LeaderElection/A.swift", "Tests/Zoo/1-LeaderElection/E01.bug")
    #expect(missing?.part == .solution)
    #expect(missing?.text.contains("`git restore Sources/1-LeaderElection` to recover the last commit") == true)
  }

  @Test("a withheld solution is not reported as missing")
  func withheldSolution() throws {
    #expect(try missingFiles(given: "Labs/1-LeaderElection/A.swift", "Tests/1-LeaderElection/A.swift") == nil)
  }
}
