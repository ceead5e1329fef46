import Console
import Course
import Foundation

/// `lab grade merge`: combines grade folders, such as those of several shards, into one.
struct MergeCommand {
  /// An abridged grade, with the folder that has all of it and its name there.
  private typealias Source = (grade: SubmissionGrade, folder: GradeReports, name: String)

  static let name = "merge"

  private let folders: [String]
  private let output: String
  private let format: OutputFormat
  private let givenOptions: GradebookOptions

  init(parsing commandLine: some Sequence<String>) throws {
    let arguments = try Arguments(
      commandLine, of: "grade merge", values: ["--output", "--format"] + GradebookOptions.optionNames,
      help: "swift run lab help grade")
    guard !arguments.operands.isEmpty, let output = arguments.text("--output") else {
      throw CommandError.usage(
        "grade merge needs grade folders and --output, as in `lab grade merge part-1 part-2 --output grades`")
    }
    folders = arguments.operands
    self.output = output
    format = try arguments.format()
    givenOptions = try GradebookOptions(arguments)
  }

  func run(in context: Context) throws {
    let operands = folders.map { GradeReports(in: URL(filePath: $0)) }
    let reports = GradeReports(in: URL(filePath: output))
    let common = try commonPlan(of: operands, and: reports)
    let parts = operands.filter { !$0.isSame(as: reports) }
    for folder in parts + [reports] { try folder.requireReadableGrades() }
    var options = try givenOptions.inheriting(from: reports, parts: parts, on: context.terminal)
    try options.useCourseSettings(isNewFolder: false, in: context)
    let rubric = try RubricChoice(given: givenOptions, inherited: options, in: context).rubric(for: common)
    let isNewFolder = try reports.readPlan() == nil
    let plan = try common.applying(rubric, isNewFolder: isNewFolder)
    var writer = try GradebookWriter(
      options, labs: plan.lessons, reports: reports, parts: parts, course: context.checkout)
    // The release that can add to an older folder does not know the template's columns.
    writer.writesManualTemplate = plan.testsVersion == .current
    let stored = Dictionary(reports.readAbridgedGrades().map { ($0.submission, $0) }) { _, last in last }
    let sources = merge(parts, into: reports, stored, options)
    let grades = try sources.map { source in
      source.grade.marked(by: rubric) == source.grade ? source.grade : try load(source).marked(by: rubric).abridged
    }
    let received = try ([reports] + parts).flatMap { try $0.readUngraded(counting: options.rule) }
    let gradebook = try writer.makeGradebook(grades, received: received, on: context.terminal)

    _ = try reports.makeFolder()
    // Rewriting the plan would raise its format version, and lock out the release that can add to an older folder.
    if isNewFolder { try reports.write(plan) }
    try reports.write(received)
    for (source, grade) in zip(sources, grades)
    where source.folder.output.root != reports.output.root || stored[source.name] != grade {
      try reports.write(load(source).marked(by: rubric))
    }
    try writer.publish(gradebook, format, in: context)
  }

  private func commonPlan(of parts: [GradeReports], and reports: GradeReports) throws -> GradingPlan {
    let plans = try zip(folders, parts).map { folder, part in
      guard let plan = try part.readPlan() else { throw CommandError.usage("there are no grades in \(folder)") }
      return plan
    }
    let common = try reports.readPlan() ?? plans[0]
    for (folder, plan) in zip(folders, plans) {
      guard let difference = common.difference(from: plan) else { continue }
      let other = common.revision.map { " The other grades come from \($0)." } ?? ""
      throw CommandError.usage(
        "\(folder) was graded with a different \(difference), so it cannot be merged.\(plan.revisionNote)\(other)")
    }
    return common
  }

  private func load(_ source: Source) throws -> SubmissionGrade {
    var grade = source.grade
    grade.labs = try source.folder.readFullGrade(of: source.name).labs
    return grade
  }

  private func merge(
    _ parts: [GradeReports], into reports: GradeReports, _ stored: [String: SubmissionGrade],
    _ options: GradebookOptions
  ) -> [Source] {
    var merged = stored
    var origins: [String: (folder: GradeReports, name: String)] = [:]
    for part in parts {
      for var grade in part.readAbridgedGrades() {
        let name = grade.submission
        grade.attempt = grade.author
        grade.submission = options.rule.name(for: name, grade.digest, grade.author, beside: merged)
        // Another machine may have had the release that this submission needs.
        if grade.isWithheld, merged[grade.submission]?.digest == grade.digest { continue }
        merged[grade.submission] = grade
        origins[grade.submission] = (part, name)
      }
    }
    for name in merged.keys { merged[name]?.assignmentPoints = options.points }
    let gradesByFolder = merged.map { name, grade in (folder: GradeReports.folder(of: name), grade: grade) }
    return gradesByFolder.sorted { $0.folder < $1.folder }.map { _, grade in
      let origin = origins[grade.submission] ?? (folder: reports, name: grade.submission)
      return (grade, origin.folder, origin.name)
    }
  }
}

extension GradeReports {
  fileprivate func isSame(as other: GradeReports) -> Bool {
    output.root.resolvingSymlinksInPath().path == other.output.root.resolvingSymlinksInPath().path
  }
}
