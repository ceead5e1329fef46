import Console
import Course
import Foundation

/// `lab handout`: creates or updates a student repository.
struct HandoutCommand: Equatable {
  static let name = "handout"

  /// The folder for the repository.
  let folder: String
  /// The number of lessons at the start of the course whose solutions the repository gets.
  var through = 0
  /// The labs to assign; nil for all lessons, or in an update for the next one.
  var labs: [Lesson]?
  /// Whether `labs` was given as one number or range. An update then also adds the lessons before them.
  var isRange = false
  /// Whether to update an existing student repository.
  var isUpdate = false
  /// Whether an update replaces edited code that the course has changed too.
  var force = false
  /// A file with changes to the course's settings or, in an update, to the repository's own.
  var settings: URL?
  var format = OutputFormat.text

  func run(in context: Context) throws -> Bool {
    if format == .text { context.terminal.printStatus("Preparing the files, and checking them for solutions …") }
    if isUpdate {
      let update = try update(from: context.checkout)
      try context.show(format, text: update.text, document: update)
      return true
    }
    let report = try make(from: context.checkout)
    try context.show(format, text: report.text, document: report.document)
    return report.leaks.isEmpty
  }

  /// Creates the repository, unless it would leak a solution.
  func make(from course: Checkout) throws -> HandoutReport {
    let folder = try HandoutFolder(folder, outside: course)
    try requireSolutions(in: course)
    let handout = try Handout(
      of: course, selection: labs.map(LabSelection.init(assigning:)) ?? LabSelection(through: through),
      settings: publicSettings(in: course), omitting: settings)
    let report = HandoutReport(
      handout: handout, folder: folder.root.path, leaks: try leaks(of: course, in: handout),
      spoilers: try spoilers(of: course, in: handout), isUnversioned: try course.trackedFiles() == nil)
    if report.leaks.isEmpty { try folder.write(handout) }
    return report
  }

  /// Updates a student repository atomically.
  func update(from course: Checkout) throws -> HandoutUpdate {
    let repository = Checkout(root: URL(fileURLWithPath: folder, isDirectory: true).standardizedFileURL)
    let rescued = try FileTransaction.undoInterrupted(in: repository)
    let existing = try ExistingHandout(repository, named: folder, course: course)
    let between = isRange ? existing.selection.later(through: labs?.last?.number ?? 0) : []
    // Students may still be working on earlier lessons, so an update adds solutions only on request.
    let selection = existing.selection.adding((labs ?? existing.selection.next) + between, solutionsThrough: through)
    try requireSolutions(in: course)
    // Unreadable settings are an error, unless a file replaces them.
    let stored = Result { try existing.settings(checkedAgainst: course) }
    let oldSettings = settings == nil ? try stored.get() : try? stored.get()
    var kept = oldSettings
    if !existing.hasRubric { kept?.rubric = try course.settings.rubric }
    let handout = try Handout(
      of: course, selection: selection, hidden: existing.hidden,
      settings: publicSettings(over: kept, in: course), omitting: settings)
    if let leak = try leaks(of: course, in: handout).first { throw CommandError.failed(leak.message) }
    let plan = try UpdatePlan(from: existing, to: handout)
    guard force || plan.report.overwritten.isEmpty else { throw plan.report.conflictError }
    var report = plan.report
    report.markedDifferently = MarkingChanges(existing: existing, changes: plan.changes)
      .labs(from: oldSettings?.rubric, to: handout.settings.rubric)
    try FileTransaction(in: repository).apply(plan.changes)
    report.rescued = rescued
    report.changedRules = oldSettings.map(handout.settings.changes) ?? ["The unreadable settings are replaced."]
    report.keepsOtherSettings =
      settings == nil && handout.settings != (try? course.settings.withoutHiddenTests(of: course))
    return report
  }

  private func publicSettings(over stored: CourseSettings? = nil, in course: Checkout) throws -> CourseSettings {
    try course.settings(for: Lesson.all, applying: settings, over: stored).withoutHiddenTests(of: course)
  }

  /// Throws unless the checkout has every reference solution, with valid hole markers.
  private func requireSolutions(in course: Checkout) throws {
    if let missing = Lesson.all.first(where: { !course.exists($0.sourceFolder) }) {
      throw CommandError.environment(
        "a student repository can be generated only from the full course, but \(missing.sourceFolder) is not in"
          + " this checkout")
    }
    let markerErrors = try Lesson.all.flatMap { try LabFiles(lesson: $0, checkout: course).markerErrors() }
    guard let markerError = markerErrors.first else { return }
    let more = markerErrors.count > 1 ? " (and \(markerErrors.count - 1) more; see `swift run lab cut --check`)" : ""
    throw CommandError.failed("\(markerError.file):\(markerError.line): \(markerError.message)\(more)")
  }

  /// Finds the places where the repository would reveal a withheld solution.
  private func leaks(of course: Checkout, in handout: Handout) throws -> [LeakCheck.Leak] {
    let withheld = Lesson.all.filter { !handout.given.contains($0) }
    let labs = try withheld.flatMap { try LabFiles(lesson: $0, checkout: course).starterFiles() }.map(Handout.File.init)
    let check = LeakCheck(of: try solutions(of: withheld, in: course), given: labs)
    return handout.files.flatMap(check.leaks)
  }

  /// Finds the labs that reveal answers to labs that do not build on them. There should be none, because the servers
  /// that contain such answers are hidden until their lessons start.
  private func spoilers(of course: Checkout, in handout: Handout) throws -> [Spoiler] {
    let checks = try handout.withheld.map { ($0, LeakCheck(of: try solutions(of: [$0], in: course), given: [])) }
    return Lesson.all.compactMap { lab in
      let files = handout.labs.filter { $0.path.hasPrefix(lab.labFolder + "/") }
      let shown = checks.filter { lesson, check in
        !lesson.stack.contains(lab) && files.contains { !check.leaks(in: $0).isEmpty }
      }
      return shown.isEmpty ? nil : Spoiler(lab: lab.number, lessons: shown.map(\.0.number))
    }
  }

  private func solutions(of lessons: [Lesson], in course: Checkout) throws -> [String] {
    try lessons.flatMap { try course.sources(in: $0.sourceFolder).map(\.text) }
  }
}

extension HandoutCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(
      rawArguments, of: Self.name, flags: ["--update", "--force"],
      values: ["--through", "--labs", "--settings", "--format"])
    guard let folder = arguments.operands.first, !folder.isEmpty else {
      throw CommandError.usage("handout needs a new folder, as in `swift run lab handout ../raft-course`")
    }
    self.folder = folder
    try arguments.rejectOperands(after: 1)
    through = try arguments.number("--through", atLeast: 0) ?? 0
    guard through <= Lesson.all.count else {
      throw CommandError.usage("--through must be a lesson number from 0 to \(Lesson.all.count), not \"\(through)\"")
    }
    isUpdate = arguments.has("--update")
    force = arguments.has("--force")
    settings = arguments.text("--settings").map { URL(filePath: $0).absoluteURL }
    guard isUpdate || !force else { throw CommandError.usage("--force applies only to --update") }
    if let list = arguments.text("--labs") {
      labs = try Lesson.list(list)
      isRange = !list.contains(",")
      guard isUpdate || arguments.text("--through") == nil else {
        throw CommandError.usage(
          "--labs already includes the solutions that its labs need, so it cannot be combined with --through")
      }
    }
    format = try arguments.format()
  }
}

/// A lab whose files reveal answers to earlier lessons.
struct Spoiler: Equatable, Encodable {
  let lab: Int
  let lessons: [Int]
}
