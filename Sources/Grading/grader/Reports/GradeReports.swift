import Console
import Course
import Foundation

/// Reads and writes a grade folder: a table and an overview page for the class, and four files for each submission.
struct GradeReports: Sendable {
  static let tableFile = "grades.csv"
  static let optionsFile = "class.json"
  static let gradeFile = "grade.json"

  private static let overviewFile = "index.html"
  private static let rosterFile = "roster.csv"
  private static let receivedFile = "received.json"
  private static let submissionsFolder = "submissions"

  let output: Folder

  init(in folder: URL) { output = Folder(folder) }

  /// A submission's folder, relative to the grade folder.
  static func folder(of submission: String) -> String { "\(submissionsFolder)/\(FolderName(of: submission).text)" }

  /// Creates the grade folder if necessary.
  func makeFolder() throws -> URL {
    try output.create()
    return output.root
  }

  /// Writes the four files of one submission.
  func write(_ grade: SubmissionGrade) throws {
    precondition(!grade.isAbridged, "storing an abridged grade would lose its tests")
    let folder = Self.folder(of: grade.submission)
    let shown = grade.withoutHiddenDetails
    try output.write(GradePage(grade: shown).html, to: "\(folder)/index.html")
    try output.write(GradescopeResults(shown).text(), to: "\(folder)/results.json")
    try output.write(JUnitReport(grade: shown).xml, to: "\(folder)/junit.xml")
    // Written last, so that its presence implies that the other files exist.
    try output.write(grade.json() + "\n", to: "\(folder)/\(Self.gradeFile)")
    cacheGrade(in: "\(folder)/\(Self.gradeFile)")
  }

  /// Writes the table and the pages of the class, each student's final feedback, and the archives for upload.
  ///
  /// - Parameter questions: the written questions, by lab number.
  func writeOverview(_ gradebook: Gradebook, questions: [Int: WrittenQuestions] = [:]) throws {
    try output.write(GradeTable(gradebook: gradebook).csv, to: Self.tableFile)
    try output.write(OverviewPage(gradebook: gradebook).html, to: Self.overviewFile)
    let answers = try FeedbackWriter(gradebook: gradebook, reports: self, questions: questions).write()
    try output.write(
      AnswersPage(gradebook: gradebook, questions: questions.mapValues(\.texts), answers: answers).html,
      to: AnswersPage.file)
  }

  /// Writes the import file, and returns its path.
  func write(_ file: ImportFile) throws -> String {
    try output.write(file.table.text, to: Self.rosterFile)
    return output.url(Self.rosterFile).relativePath
  }

  /// Stores the plan.
  func write(_ plan: GradingPlan) throws { try output.write(plan.json() + "\n", to: GradingPlan.file) }

  /// The stored plan; nil if there is none yet. Refuses a folder with files from a newer version, which would otherwise
  /// be mistaken for damaged grades and overwritten.
  func readPlan() throws -> GradingPlan? {
    let plan: GradingPlan? = try read(GradingPlan.file)
    for path in gradeFiles where cachedGrade(in: path) == nil {
      try CourseVersion.rejectNewer((try? Data(contentsOf: output.url(path))) ?? Data(), named: output.url(path).path)
    }
    return plan
  }

  /// Stores the options, with copies of the roster and the settings: the folder may be merged on another machine.
  func write(_ options: GradebookOptions) throws {
    try output.write(options.json() + "\n", to: Self.optionsFile)
    for case (let role, let path?) in [("roster", options.roster), ("settings", options.settings)] {
      let copy = Self.copy(of: path, role)
      _ = try output.makeFolder("inputs/\(role)")
      try Data(contentsOf: URL(filePath: path)).write(to: output.url(copy), options: .atomic)
    }
  }

  /// Replaces what the folder remembers about its students.
  func write(_ records: [StudentRecord]) throws {
    var options: GradebookOptions = try read(Self.optionsFile) ?? GradebookOptions()
    guard records != options.students ?? [] else { return }
    options.students = records
    try output.write(options.json() + "\n", to: Self.optionsFile)
  }

  /// The stored options; nil if there are none. A roster or settings file that no longer exists is replaced by its
  /// copy.
  func readGradebookOptions() throws -> GradebookOptions? {
    guard var options: GradebookOptions = try read(Self.optionsFile) else { return nil }
    func existing(_ path: String, _ role: String) -> String {
      let copy = Self.copy(of: path, role)
      return FileManager.default.fileExists(atPath: path) || !output.exists(copy)
        ? path : output.url(copy).absoluteURL.path
    }
    options.roster = options.roster.map { existing($0, "roster") }
    options.settings = options.settings.map { existing($0, "settings") }
    return options
  }

  /// The path of the folder's copy of the roster that it was last written with; nil if it has none.
  func rosterCopy() throws -> String? {
    let options: GradebookOptions? = try read(Self.optionsFile)
    return options?.roster.map { Self.copy(of: $0, "roster") }.flatMap {
      output.exists($0) ? output.url($0).relativePath : nil
    }
  }

  private static func copy(of path: String, _ role: String) -> String {
    "inputs/\(role)/\(URL(filePath: path).lastPathComponent)"
  }

  /// The contents of `received.json`.
  private struct Received: Codable {
    static let currentFormat = 1

    var format = currentFormat
    let submissions: [ReceivedSubmission]
  }

  /// Stores the list of the submissions that are expected to have a grade.
  func write(_ received: [ReceivedSubmission]) throws {
    try output.write(Received(submissions: received.latestOfEach).json() + "\n", to: Self.receivedFile)
  }

  /// The submissions that were received, but have no grade in this folder. Version 2 did not list them.
  func readUngraded(counting rule: AttemptRule) throws -> [ReceivedSubmission] {
    struct Version: Decodable { let format: Int }
    if let version: Version = try read(Self.receivedFile), version.format > Received.currentFormat {
      throw CommandError.usage("\(output.root.path)/\(Self.receivedFile) was written by a newer version of the course")
    }
    guard let received: Received = try read(Self.receivedFile), !received.submissions.isEmpty else { return [] }
    let grades = readAbridgedGrades()
    return received.submissions.filter { !$0.isGraded(among: grades, counting: rule) }
  }

  private func read<Document: Decodable>(_ file: String) throws -> Document? {
    guard output.exists(file) else { return nil }
    let data = Data(try output.text(of: file).utf8)
    try CourseVersion.rejectNewer(data, named: output.url(file).path)
    guard let document = try? JSONDecoder().decode(Document.self, from: data) else {
      throw CommandError.usage("cannot parse \(output.root.path)/\(file); use a different folder")
    }
    return document
  }

  /// The stored grades, in the order of their folders. A grade that is damaged or in the wrong folder is left out, so
  /// that it is graded again.
  func readGrades() -> [SubmissionGrade] { gradeFiles.compactMap(grade(in:)) }

  /// Refuses a folder with a damaged grade, whose student would seem to have submitted nothing.
  func requireReadableGrades() throws {
    guard let path = gradeFiles.first(where: { cachedGrade(in: $0) == nil && grade(in: $0) == nil }) else { return }
    throw CommandError.usage(
      "\(output.url(path).relativePath) is damaged or misplaced; grade that submission again, or remove it")
  }

  var gradeFiles: [String] {
    output.files(in: Self.submissionsFolder, endingIn: "/\(Self.gradeFile)").map { "\(Self.submissionsFolder)/\($0)" }
  }

  func grade(in path: String) -> SubmissionGrade? {
    guard var grade = try? JSONDecoder().decode(SubmissionGrade.self, from: Data(output.bytes(of: path))),
      path == "\(Self.folder(of: grade.submission))/\(Self.gradeFile)"
    else { return nil }
    // Version 1 did not interpret the file names of learning systems.
    if grade.attempt == nil, grade.testsVersion == .first { grade.attempt = Attempt(named: grade.submission) }
    return grade
  }
}
