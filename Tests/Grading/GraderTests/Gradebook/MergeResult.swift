import Console
import CourseTestSupport
import Foundation

@testable import Course
@testable import grader

/// The result of running `lab grade merge` on a new folder of grades, as an instructor does to rebuild a gradebook.
struct MergeResult {
  private(set) var errorMessage: String?
  /// Everything that the command printed.
  private(set) var report = ""
  /// The roster with the marks filled in; nil if none was written.
  private(set) var importFile: String?
  /// The contents of `grades.csv`.
  private(set) var table = ""

  /// - Parameter points: the points of each submission, by its name.
  init(points: [String: Int], roster: String?, settings: String? = nil, options: [String] = []) throws {
    let grades = points.map { SampleGrades.grade($0, points: $1) }
    try self.init(grades: grades, roster: roster.map { Array($0.utf8) }, settings: settings, options: options)
  }

  /// - Parameter received: the names of submissions that the grader has received, but not necessarily graded.
  init(
    grades: [SubmissionGrade], roster: [UInt8]?, settings: String? = nil, options: [String] = [],
    received: [String] = []
  ) throws {
    try withCheckout(of: []) { folder in
      try SampleGrades.write(grades, to: folder.url("input"))
      try GradeReports(in: folder.url("input"))
        .write(received.map { ReceivedSubmission(submission: $0, attempt: Attempt(named: $0)) })
      var arguments = [folder.url("input").path, "--output", folder.url("merged").path] + options
      for case (let name, let bytes?) in [("roster", roster), ("settings", settings.map { Array($0.utf8) })] {
        try Data(bytes).write(to: folder.url(name))
        arguments += ["--\(name)", folder.url(name).path]
      }
      let printed = CapturedOutput()
      do {
        try MergeCommand(parsing: arguments).run(in: Context(checkout: folder, terminal: printed.terminal))
      } catch let error as CommandError {
        errorMessage = error.message
      }
      report = printed.standardOutput + printed.standardError
      importFile = try? folder.text(of: "merged/roster.csv")
      table = (try? folder.text(of: "merged/grades.csv")) ?? ""
    }
  }

  /// The cells below a heading of the import file, or the reason why there are none.
  func marks(in heading: String = "Raft") -> [String] {
    for table in ",;\t|".unicodeScalars.map({ ValueTable(reading: importFile ?? "", separator: $0) }) {
      guard let column = table.rows.first?.firstIndex(of: heading) else { continue }
      return table.rows.dropFirst().map { $0[column] }
    }
    return [errorMessage ?? importFile ?? "no import file"]
  }

  /// The error message with which the command refused its input, provided that it wrote nothing.
  var refusal: String {
    guard importFile == nil, table.isEmpty else { return "accepted: \(importFile ?? table)" }
    return errorMessage ?? ""
  }
}
