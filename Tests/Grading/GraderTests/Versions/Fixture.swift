import Foundation
import Testing

@testable import grader

/// The grade folders, archives and other files that each version of the course has written.
enum Fixture {
  static let gradeFile = "submissions/alice_4101_9001_lab1/grade.json"

  static func url(_ name: String) -> URL {
    URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent().appending(path: "Fixtures/\(name)")
  }

  static func grade(ofVersion version: Int) throws -> SubmissionGrade {
    try #require(GradeReports(in: url("grades-\(version)")).readGrades().first)
  }
}
