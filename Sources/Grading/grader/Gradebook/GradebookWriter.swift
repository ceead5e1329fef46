import Console
import Course
import Foundation

/// Checks and writes the gradebook of a grade folder.
struct GradebookWriter {
  let options: GradebookOptions
  let settings: GradeSettings
  /// Whether a folder without entries in `manual.csv` gets a template.
  var writesManualTemplate = true
  private let roster: Roster?
  /// The rosters that these folders were last written with, if they differ, each with the path of its copy.
  private var previousRosters: [(roster: Roster, path: String)] = []
  /// What these folders remember about their students, including the entries made since their last command.
  private(set) var records: [StudentRecord] = []
  private let questions: [Int: WrittenQuestions]
  private let reports: GradeReports
  /// The folders that are merged into this one.
  private let parts: [GradeReports]

  /// Reads the files that the options name. `parts` are the folders to merge; it is nil if submissions are to be graded.
  init(_ options: GradebookOptions, labs: [Lesson], reports: GradeReports, parts: [GradeReports]?, course: Checkout)
    throws
  {
    self.options = options
    self.reports = reports
    self.parts = parts ?? []
    let settings = try GradeSettings(options, labs: labs.map(\.number))
    self.settings = settings
    questions = Dictionary(uniqueKeysWithValues: labs.map { ($0.number, WrittenQuestions(of: $0, in: course)) })
    func read(_ path: String) throws -> Roster {
      try Roster(RosterFile(at: URL(filePath: path), settings: settings), settings: settings, points: options.points)
    }
    roster = try options.roster.map(read)
    for folder in [reports] + self.parts {
      var lastRoster = roster
      if let current = options.roster, let path = try folder.rosterCopy(),
        !FileManager.default.contentsEqual(atPath: path, andPath: current)
      {
        // The settings may have changed together with the roster, and then describe only the new one.
        lastRoster = try? read(path)
        if let lastRoster { previousRosters.append((lastRoster, path)) }
      }
      let stored = try folder.readGradebookOptions() ?? options
      let mayChangeAttempts = parts?.isEmpty != true || !previousRosters.isEmpty || stored.rule != options.rule
      guard mayChangeAttempts, let manual = try folder.readManualFile(encoding: settings.encoding),
        case let grades = folder.readAbridgedGrades(), !grades.isEmpty
      else {
        records += stored.students ?? []
        continue
      }
      // What was entered since the folder's last command belongs to the attempts that the instructor saw there.
      records += try Gradebook(
        grades, ungraded: folder.readUngraded(counting: stored.rule), counting: stored.attempts, by: settings,
        of: lastRoster ?? roster, manual: manual, records: stored.students ?? []
      ).storedRecords
    }
  }

  /// The students on the roster or, without one, those who have these grades.
  func studentNames(with grades: [SubmissionGrade]) throws -> StudentNames {
    let roster = try roster?.withTeams(from: manualFile())
    return StudentNames(on: roster.map { RosterMatcher($0, authors: []) }, grades: grades)
  }

  /// Builds the gradebook. If it cannot be trusted, this prints how the roster was read, and throws.
  ///
  /// - Parameter isShard: whether this is one part of a class, whose roster may only be given when it is merged.
  @discardableResult
  func makeGradebook(
    _ grades: [SubmissionGrade], received: [ReceivedSubmission], isShard: Bool = false, on terminal: Terminal
  ) throws -> Gradebook {
    let ungraded = received.latestOfEach.filter { !$0.isGraded(among: grades, counting: options.rule) }
    let gradebook = Gradebook(
      grades, ungraded: ungraded, counting: options.attempts, by: settings, of: roster, manual: try manualFile(),
      records: records)
    do {
      if !isShard || roster != nil { try gradebook.check(missing: options.missing ?? .keep) }
      for (previous, path) in previousRosters { try gradebook.requireColumns(of: previous, at: path) }
    } catch let problem as CommandError {
      if roster != nil { terminal.printStatus(RosterReport(gradebook: gradebook).text + "\n") }
      throw CommandError(kind: problem.kind, message: "\(problem.message). No marks were written.")
    }
    return gradebook
  }

  /// Reads the manual points for each gradebook, because the instructor may enter them during a long run.
  private func manualFile() throws -> ManualFile? {
    let others = try parts.compactMap { try $0.readManualFile(encoding: settings.encoding) }
    let file = try reports.readManualFile(encoding: settings.encoding) ?? others.max { $0.rows.count < $1.rows.count }
    for other in others { try file?.requireContents(of: other) }
    return file
  }

  /// Writes the table, the overview page and the import file, and returns the report on them.
  func write(_ gradebook: Gradebook) throws -> RosterReport {
    if let file = gradebook.manual?.file {
      try reports.writeManualFile(file.bytes)
    } else if writesManualTemplate {
      try reports.writeManualFile(Array(ManualTemplate(gradebook: gradebook).text.utf8))
    }
    try reports.writeOverview(gradebook, questions: questions)
    var gradebook = gradebook
    let file = roster.map { ImportFile($0, of: &gradebook, missing: options.missing ?? .keep) }
    var stored = options
    stored.students = gradebook.storedRecords
    try reports.write(stored)
    return RosterReport(gradebook: gradebook, written: try file.map { (try reports.write($0), $0) })
  }

  /// Writes the gradebook, and prints the summary and the report. In JSON format, the report goes to standard error.
  func publish(_ gradebook: Gradebook, _ format: OutputFormat, in context: Context) throws {
    let report = try [write(gradebook).text, FeedbackReport(gradebook: gradebook, folder: reports.output).text]
      .filter { !$0.isEmpty }.joined(separator: "\n\n")
    let summary = GradeSummary(terminal: context.terminal).text(of: gradebook.grades)
    let text = [summary, gradebook.grades.olderTestsNotice, report].filter { !$0.isEmpty }.joined(separator: "\n\n")
    try context.show(format, text: text, document: format == .json ? gradebook.grades.map(reports.unabridged) : [])
    if format == .json, !report.isEmpty { context.terminal.printStatus(report) }
  }
}
