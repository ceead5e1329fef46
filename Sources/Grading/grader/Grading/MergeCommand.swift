import Console
import Course
import Foundation

/// `lab grade merge`: combines grade folders, such as those of several shards, into one.
struct MergeCommand {
  static let name = "merge"

  private let folders: [String]
  private let output: String
  private let format: OutputFormat
  private let book: BookOptions

  init(parsing words: some Sequence<String>) throws {
    let arguments = try Arguments(
      words, of: "grade merge", values: ["--output", "--format"] + BookOptions.values,
      help: "swift run lab help grade")
    guard !arguments.operands.isEmpty, let output = arguments.text("--output") else {
      throw CommandError.usage(
        "grade merge needs grade folders and --output, as in `lab grade merge part-1 part-2 --output grades`")
    }
    folders = arguments.operands
    self.output = output
    format = try arguments.format()
    book = try BookOptions(arguments)
  }

  func run(in context: Context) throws {
    let parts = folders.map { GradeReports(in: URL(filePath: $0)) }
    let reports = GradeReports(in: URL(filePath: output))
    let common = try commonPlan(of: parts, and: reports)
    for folder in parts + [reports] { try folder.requireReadableGrades() }
    let options = try book.inheriting(from: reports, parts: parts, on: context.terminal)
    let rubric = try RubricChoice(given: book, inherited: options, in: context).rubric(for: common)
    let plan = try common.applying(rubric, isNewFolder: reports.readPlan() == nil)
    let keeper = try BookKeeper(options, labs: plan.labs, reports: reports)
    let grades = merge(parts, into: reports, options).map { $0.marked(by: rubric) }
    let received = try ([reports] + parts).flatMap { try $0.readUngraded(counting: options.rule) }
    let gradebook = try keeper.book(grades, received: received, on: context.terminal)

    _ = try reports.makeFolder()
    try reports.write(plan)
    try reports.write(received)
    for grade in grades { try reports.write(grade) }
    try keeper.publish(gradebook, format, in: context)
  }

  private func commonPlan(of parts: [GradeReports], and reports: GradeReports) throws -> GradingPlan {
    let plans = try zip(folders, parts).map { folder, part in
      guard let plan = try part.readPlan() else { throw CommandError.usage("there are no grades in \(folder)") }
      return plan
    }
    let common = try reports.readPlan() ?? plans[0]
    for (folder, plan) in zip(folders, plans) {
      guard let difference = common.difference(from: plan) else { continue }
      throw CommandError.usage("\(folder) was graded with a different \(difference), so it cannot be merged")
    }
    return common
  }

  private func merge(
    _ parts: [GradeReports], into reports: GradeReports, _ options: BookOptions
  ) -> [SubmissionGrade] {
    var merged = Dictionary(reports.readGrades().map { ($0.submission, $0) }) { _, last in last }
    for var grade in parts.flatMap({ $0.readGrades() }) {
      grade.attempt = grade.author
      grade.submission = options.rule.name(for: grade.submission, grade.digest, grade.author, beside: merged)
      // Another machine may have had the release that this submission needs.
      if grade.isWithheld, merged[grade.submission]?.digest == grade.digest { continue }
      merged[grade.submission] = grade
    }
    for name in merged.keys { merged[name]?.assignmentPoints = options.points }
    return merged.values.sorted { GradeReports.folder(of: $0.submission) < GradeReports.folder(of: $1.submission) }
  }
}
