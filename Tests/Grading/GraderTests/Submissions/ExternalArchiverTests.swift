import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// Reads archives from the programs that students use. A test is skipped if its program is not installed.
@Suite("Archives created by other tools", .deadline)
struct ExternalArchiverTests {
  /// The paths of the archived files; one is too long for a tar header.
  private static let paths = ["Election.swift", "Quorum.swift", String(repeating: "long/", count: 50) + "Own.swift"]
    .map { "Labs/1-LeaderElection/\($0)" }

  /// Runs a shell command in a folder with the files, and reads the archive that it writes to `$1`.
  private func submission(archivedBy command: String) throws -> Submission {
    try withCheckout(of: []) { course in
      for (number, path) in Self.paths.enumerated() {
        try course.write(text(of: number), to: "student/\(path)")
      }
      let archive = course.url("packed")
      let shell = ChildProcess(
        program: URL(fileURLWithPath: "/bin/sh"),
        arguments: ["-c", "cd \"$2\" && " + command, "sh", archive.path, course.url("student").path],
        output: .file(course.url("output.txt")))
      #expect(try shell.run() == .exited(0))
      return try Submission(at: archive, of: course)
    }
  }

  /// The contents of each file, which compress differently: repetitive text, irregular text, and an empty file.
  private func text(of number: Int) -> String {
    switch number {
    case 0: String(repeating: "func isLeader() -> Bool { true }\n", count: 5000)
    case 1: (0..<5000).map { "\($0 * $0 % 7919)" }.joined(separator: "\n")
    default: ""
    }
  }

  private func expectAllFiles(_ submission: Submission) {
    #expect(submission.remarks == [])
    let texts = submission.files.mapValues { String(decoding: $0, as: UTF8.self) }
    #expect(texts == Dictionary(uniqueKeysWithValues: Self.paths.enumerated().map { ($1, text(of: $0)) }))
  }

  @Test(
    "an archive created by zip is read",
    .requires("zip"))
  func zip() throws {
    expectAllFiles(try submission(archivedBy: "zip -q -r ../a.zip Labs && mv ../a.zip \"$1\""))
    expectAllFiles(try submission(archivedBy: "zip -q -r -0 ../a.zip Labs && mv ../a.zip \"$1\""))
  }

  @Test(
    "archives created by tar are read in POSIX and GNU formats",
    .requires("tar"), arguments: ["pax", "gnu"])
  func tar(format: String) throws {
    // On BSD and macOS, tar calls GNU's format "gnutar".
    let command = "tar -cf \"$1\" --format=\(format)"
    expectAllFiles(try submission(archivedBy: "\(command) ./Labs || \(command)tar ./Labs"))
  }

  @Test(
    "gzip output is read from the fastest to the best compression level",
    .requires("tar", "gzip"), arguments: [1, 6, 9])
  func gzip(level: Int) throws {
    expectAllFiles(try submission(archivedBy: "tar -cf - Labs | gzip -\(level) > \"$1\""))
  }
}
