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
    old = arguments.operands[0]
    new = arguments.operands[1]
    format = try arguments.format()
  }

  func run(in context: Context) throws {
    let before = try read(old)
    let after = try read(new)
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
