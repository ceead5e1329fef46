import Console
import Course
import Foundation

/// `lab grade compare`: what another grading of the same submissions has changed.
struct CompareCommand {
  static let name = "compare"

  private let former: String
  private let new: String
  private let format: OutputFormat

  init(parsing words: some Sequence<String>) throws {
    let arguments = try Arguments(
      words, of: "grade compare", values: ["--format"], help: "swift run lab help grade")
    guard arguments.operands.count == 2 else {
      throw Problem.usage("grade compare needs two folders of grades, as in `lab grade compare before after`")
    }
    (former, new) = (arguments.operands[0], arguments.operands[1])
    format = try arguments.format()
  }

  func run(in context: Context) throws {
    let changes = GradeChange.changes(from: try grades(in: former), to: try grades(in: new))
    let lines = changes.map(\.description)
    try context.show(
      format, text: lines.isEmpty ? "No grade has changed." : lines.joined(separator: "\n"), document: changes)
  }

  private func grades(in folder: String) throws -> [SubmissionGrade] {
    let reports = GradeReports(in: URL(filePath: folder))
    guard try reports.readPlan() != nil else { throw Problem.usage("there are no grades in \(folder)") }
    return reports.readGrades()
  }
}

/// What has changed for one submission.
struct GradeChange: Equatable, Encodable {
  let submission: String
  /// The points before and after; nil where it was not graded.
  let before: Int?
  let after: Int?
  /// The maximum points before and after.
  let beforeOf: Int?
  let afterOf: Int?
  /// The tests that pass now, and did not.
  var passing: [String] = []
  /// The tests that passed, and do not any more.
  var failing: [String] = []

  /// The changes of all submissions, those of most points first.
  static func changes(from former: [SubmissionGrade], to new: [SubmissionGrade]) -> [GradeChange] {
    let pairs = Dictionary(grouping: former.map { ($0, isNew: false) } + new.map { ($0, isNew: true) }) {
      $0.0.submission
    }
    let changes = pairs.map { name, grades in
      GradeChange(of: name, from: grades.first { !$0.isNew }?.0, to: grades.first { $0.isNew }?.0)
    }
    return changes.filter { $0.before != $0.after || !$0.passing.isEmpty || !$0.failing.isEmpty }
      .sorted { ($1.size, $0.submission) < ($0.size, $1.submission) }
  }

  private init(of submission: String, from former: SubmissionGrade?, to new: SubmissionGrade?) {
    self.submission = submission
    (before, after) = (former?.points, new?.points)
    (beforeOf, afterOf) = (former?.of, new?.of)
    guard let former, let new else { return }
    let (earlier, later) = (former.passedTests, new.passedTests)
    passing = later.subtracting(earlier).sorted()
    failing = earlier.subtracting(later).sorted()
  }

  /// By how many points it has changed.
  private var size: Int { abs((after ?? 0) - (before ?? 0)) }

  var description: String {
    let (before, after) = (before.map { "\($0) of \(beforeOf ?? 0)" }, after.map { "\($0) of \(afterOf ?? 0)" })
    let points =
      switch (before, after) {
      case (let before?, let after?): "\(before) → \(after) points"
      case (let before?, nil): "\(before) points before, not graded again"
      case (nil, let after): "\(after ?? "0") points, not graded before"
      }
    let tests = [("pass", passing), ("fail", failing)].filter { !$0.1.isEmpty }.map { "now \($0) \(listed($1))" }
    return "\(submission.inOneLine)  \(([points] + tests).joined(separator: "; "))"
  }
}

extension SubmissionGrade {
  /// The tests that it passes, with the labs that they belong to.
  fileprivate var passedTests: Set<String> {
    Set(labs.flatMap { lab in lab.tests.filter(\.passed).map { "\($0.test) (\(lab.name))" } })
  }
}
