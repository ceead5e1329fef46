import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// What the programs make that students pack with. Where one is not installed, its test is skipped.
@Suite("Archives created by other tools", .deadline)
struct OtherPackersTests {
  /// The paths at which files are packed; one is too long for a tar header.
  private static let paths = ["Election.swift", "Quorum.swift", String(repeating: "long/", count: 50) + "Own.swift"]
    .map { "Labs/1-LeaderElection/\($0)" }

  /// What is found in the file that a shell command writes to `$1`, in a folder with the files.
  private func packed(by command: String) throws -> Submission {
    try withCheckout(of: []) { course in
      for (number, path) in Self.paths.enumerated() {
        try course.write(text(of: number), to: "student/\(path)")
      }
      let archive = course.url("packed")
      let shell = ChildProcess(
        program: URL(fileURLWithPath: "/bin/sh"),
        arguments: ["-c", "cd \"$2\" && " + command, "sh", archive.path, course.url("student").path],
        output: .file(course.url("said.txt")))
      #expect(try shell.run() == .exited(0))
      return try Submission(at: archive, of: course)
    }
  }

  /// Texts that are packed in different ways: one that repeats itself, one that hardly does, and none.
  private func text(of number: Int) -> String {
    switch number {
    case 0: String(repeating: "func isLeader() -> Bool { true }\n", count: 5000)
    case 1: (0..<5000).map { "\($0 * $0 % 7919)" }.joined(separator: "\n")
    default: ""
    }
  }

  private func expectAll(_ submission: Submission) {
    #expect(submission.remarks == [])
    let texts = submission.files.mapValues { String(decoding: $0, as: UTF8.self) }
    #expect(texts == Dictionary(uniqueKeysWithValues: Self.paths.enumerated().map { ($1, text(of: $0)) }))
  }

  @Test(
    "an archive created by zip is read",
    .requires("zip"))
  func zip() throws {
    expectAll(try packed(by: "zip -q -r ../a.zip Labs && mv ../a.zip \"$1\""))
    expectAll(try packed(by: "zip -q -r -0 ../a.zip Labs && mv ../a.zip \"$1\""))
  }

  @Test(
    "archives created by tar are read in POSIX and GNU formats",
    .requires("tar"), arguments: ["pax", "gnu"])
  func tar(format: String) throws {
    // The tar of BSD and macOS has another name for GNU's format.
    let pack = "tar -cf \"$1\" --format=\(format)"
    expectAll(try packed(by: "\(pack) ./Labs || \(pack)tar ./Labs"))
  }

  @Test(
    "gzip output is read from the fastest to the best compression level",
    .requires("tar", "gzip"), arguments: [1, 6, 9])
  func gzip(level: Int) throws {
    expectAll(try packed(by: "tar -cf - Labs | gzip -\(level) > \"$1\""))
  }
}
