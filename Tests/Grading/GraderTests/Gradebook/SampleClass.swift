import Console
import CourseTestSupport
import Foundation

@testable import Course
@testable import grader

/// Runs `lab grade merge` on a folder of grades, as an instructor does to rebuild a gradebook.
struct SampleClass {
  private(set) var problem: String?
  private(set) var report = ""
  /// The import file; nil if none was written.
  private(set) var importFile: String?
  private(set) var table = ""

  /// A grade in lab 1, out of 100 points.
  static func grade(_ name: String, _ points: Int, state: LabGrade.State = .graded) -> SubmissionGrade {
    let tests = [SampleGrades.test("A/a", of: points), SampleGrades.notRun("A/b", of: 100 - points)]
    let lab = LabGrade(lesson: 1, title: "", stack: .reference, state: state, tests: tests)
    return SubmissionGrade(submission: name, digest: "\(points)", labs: [lab], attempt: Attempt(named: name))
  }

  static func write(_ grades: [SubmissionGrade], to folder: URL) throws {
    let options = try GradeOptions(parsing: ["a", "--output", "b", "--labs", "1", "--seed-base", "7"])
    let reports = GradeReports(in: folder)
    try reports.write(GradingPlan(for: options, course: "x", tools: .init(compiler: "Swift", sandbox: 7), stored: nil))
    for grade in grades { try reports.write(grade) }
  }

  /// - Parameter points: the points of each submission, by its name.
  init(_ points: [String: Int], _ roster: String?, settings: String? = nil, options: [String] = []) throws {
    try self.init(
      points.map { Self.grade($0, $1) }, roster.map { Array($0.utf8) }, settings: settings, options: options)
  }

  init(
    _ grades: [SubmissionGrade], _ roster: [UInt8]?, settings: String? = nil, options: [String] = [],
    received: [String] = []
  ) throws {
    try withCheckout(of: []) { folder in
      try Self.write(grades, to: folder.url("part"))
      try GradeReports(in: folder.url("part"))
        .write(received.map { ReceivedSubmission(submission: $0, attempt: Attempt(named: $0)) })
      var arguments = [folder.url("part").path, "--output", folder.url("all").path] + options
      for case (let name, let bytes?) in [("roster", roster), ("settings", settings.map { Array($0.utf8) })] {
        try Data(bytes).write(to: folder.url(name))
        arguments += ["--\(name)", folder.url(name).path]
      }
      let printed = CapturedOutput()
      do {
        try MergeCommand(parsing: arguments).run(in: Context(checkout: folder, terminal: printed.terminal))
      } catch let problem as CommandError {
        self.problem = problem.message
      }
      report = printed.results + printed.notes
      importFile = try? folder.text(of: "all/roster.csv")
      table = (try? folder.text(of: "all/grades.csv")) ?? ""
    }
  }

  /// The cells below a heading of the import file, or the reason why there are none.
  func marks(in heading: String = "Raft") -> [String] {
    for table in ValueTable.candidateParses(of: importFile ?? "") {
      guard let column = table.rows.first?.firstIndex(of: heading) else { continue }
      return table.rows.dropFirst().map { $0[column] }
    }
    return [problem ?? importFile ?? "no import file"]
  }

  /// The reason for a refusal, provided that nothing was written.
  var refusal: String { importFile == nil && table.isEmpty ? problem ?? "" : "accepted: \(importFile ?? table)" }
}
