import Console
import Course
import Foundation

/// `lab grade compare`: lists the differences between two grade folders for the same submissions.
struct CompareCommand {
  static let name = "compare"

  private let old: String
  private let new: String
  private let format: OutputFormat

  init(parsing commandLine: some Sequence<String>) throws {
    let arguments = try Arguments(
      commandLine, of: "grade compare", values: ["--format"], help: "swift run lab help grade")
    guard arguments.operands.count == 2 else {
      throw CommandError.usage("grade compare needs two grade folders, as in `lab grade compare before after`")
    }
    (old, new) = (arguments.operands[0], arguments.operands[1])
    format = try arguments.format()
  }

  func run(in context: Context) throws {
    let (before, after) = (try read(old), try read(new))
    if before.plan.testsVersion != .current || after.plan.testsVersion != .current {
      context.terminal.printStatus(
        "\(old) was graded with course version \(before.plan.testsVersion), and \(new) with version"
          + " \(after.plan.testsVersion). This is version \(CourseVersion.current).")
    } else if before.plan.course != after.plan.course {
      context.terminal.printStatus("The course changed between the two grading runs, so their tests may differ.")
    }
    let changes = GradeChange.changes(from: before.grades, to: after.grades)
    let lines = changes.map(\.description)
    try context.show(
      format, text: lines.isEmpty ? "No grade has changed." : lines.joined(separator: "\n"), document: changes)
  }

  private func read(_ folder: String) throws -> (plan: GradingPlan, grades: [SubmissionGrade]) {
    let reports = GradeReports(in: URL(filePath: folder))
    guard let plan = try reports.readPlan() else { throw CommandError.usage("there are no grades in \(folder)") }
    return (plan, reports.readGrades().filter { !$0.isWithheld })
  }
}

/// The change in one submission's grade.
struct GradeChange: Equatable, Encodable {
  let submission: String
  /// The points before and after; nil where it was not graded.
  let before: Int?
  let after: Int?
  /// The maximum points before and after.
  let beforeOf: Int?
  let afterOf: Int?
  /// The course versions of the tests that awarded the points before and after.
  let beforeTestsVersion: CourseVersion?
  let afterTestsVersion: CourseVersion?
  /// False if a lab was graded with the tests of two different versions, in which case its tests are not compared.
  var isComparable = true
  /// The tests that failed before, and pass now.
  var passing: [String] = []
  /// The tests that passed before, and fail now.
  var failing: [String] = []

  /// The changes of all submissions, largest first.
  static func changes(from old: [SubmissionGrade], to new: [SubmissionGrade]) -> [GradeChange] {
    let pairs = Dictionary(grouping: old.map { ($0, isNew: false) } + new.map { ($0, isNew: true) }) {
      $0.0.submission
    }
    let changes = pairs.map { name, grades in
      GradeChange(of: name, from: grades.first { !$0.isNew }?.0, to: grades.first { $0.isNew }?.0)
    }
    return changes.filter(\.hasChanges).sorted { ($1.magnitude, $0.submission) < ($0.magnitude, $1.submission) }
  }

  private init(of submission: String, from old: SubmissionGrade?, to new: SubmissionGrade?) {
    self.submission = submission
    (before, after) = (old?.points, new?.points)
    (beforeOf, afterOf) = (old?.of, new?.of)
    (beforeTestsVersion, afterTestsVersion) = (old?.testsVersion, new?.testsVersion)
    guard let old, let new else { return }
    let differing = old.labs.filter { (LabColumn(of: $0).lab(of: new) ?? $0).testsVersion != $0.testsVersion }
    isComparable = differing.isEmpty
    let (earlier, later) = (old.passedTests(outside: differing), new.passedTests(outside: differing))
    passing = later.subtracting(earlier).sorted()
    failing = earlier.subtracting(later).sorted()
  }

  private var hasChanges: Bool {
    before != after || beforeOf != afterOf || !passing.isEmpty || !failing.isEmpty || !isComparable
  }

  /// The absolute change in points.
  private var magnitude: Int { abs((after ?? 0) - (before ?? 0)) }

  var description: String {
    func text(_ points: Int?, of maximum: Int?, _ version: CourseVersion?) -> String? {
      guard let points, let maximum, let version else { return nil }
      return "\(points) of \(maximum)" + (version == .current ? "" : " (tests of version \(version))")
    }
    let before = text(before, of: beforeOf, beforeTestsVersion)
    let after = text(after, of: afterOf, afterTestsVersion)
    let points =
      switch (before, after) {
      case (let before?, let after?): "\(before) → \(after) points"
      case (let before?, nil): "\(before) points before, not graded again"
      case (nil, let after): "\(after ?? "0") points, not graded before"
      }
    let tests = [("passing", passing), ("failing", failing)].filter { !$0.1.isEmpty }.map { "now \($0): \(listed($1))" }
    let caveat = isComparable ? [] : ["different tests, not comparable"]
    return "\(submission.singleLine)  \(([points] + caveat + tests).joined(separator: "; "))"
  }
}

extension SubmissionGrade {
  /// The tests that the submission passes, each labeled with its lab.
  fileprivate func passedTests(outside excluded: [LabGrade]) -> Set<String> {
    let labs = labs.filter { !excluded.map(\.name).contains($0.name) }
    return Set(labs.flatMap { lab in lab.tests.filter(\.passed).map { "\($0.test) (\(lab.name))" } })
  }
}
