import Console
import Course
import Foundation

/// Brings each submission's page and `results.json` up to date with the gradebook, and packs the pages for upload.
/// It holds one full grade at a time, and skips submissions for which nothing has changed.
struct FeedbackWriter {
  /// Everything besides `grade.json` that determines a submission's feedback.
  private struct Inputs: Encodable {
    let author: Attempt
    let students: [String]
    let results: [Double?]
    let isReleased: Bool
    let daysLate: [Int]
    let manual: [ManualPoints]
    let weights: [Int: Double]
    let lateRule: [Double?]
    let upload: FeedbackUpload?
    /// The CRC-32 of the written questions, by which the answers are divided.
    let questions: UInt32
  }

  private struct CacheEntry: Codable {
    let inputs: String
    /// The CRC-32 of the file for upload.
    let checksum: UInt32
    let answers: [Int: WrittenAnswers]
  }

  private typealias Member = (path: String, source: String, checksum: UInt32)

  private static let uploadFile = ".upload.cache"

  let gradebook: Gradebook
  let reports: GradeReports
  /// The written questions, by lab number.
  let questions: [Int: WrittenQuestions]
  private let questionsChecksum: UInt32

  private var output: Folder { reports.output }

  init(gradebook: Gradebook, reports: GradeReports, questions: [Int: WrittenQuestions]) {
    self.gradebook = gradebook
    self.reports = reports
    self.questions = questions
    questionsChecksum = CRC32.of(Array(questions.sorted { $0.key < $1.key }.flatMap(\.value.lines).joined().utf8))
  }

  /// Returns the written answers, by submission and lab.
  func write() throws -> [String: [Int: WrittenAnswers]] {
    let rows = Dictionary(grouping: gradebook.rows, by: \.grade?.submission)
    let uploads = gradebook.uploads
    var members: [FeedbackUpload.Service: [Member]] = [:]
    var answers: [String: [Int: WrittenAnswers]] = [:]
    for grade in gradebook.entries.compactMap(\.grade) {
      let folder = GradeReports.folder(of: grade.submission)
      let upload = uploads[grade.submission]
      let entry = try update(grade, rows[grade.submission] ?? [], upload, in: folder)
      answers[grade.submission] = entry.answers
      guard let upload else { continue }
      members[upload.service, default: []].append((upload.path, "\(folder)/\(Self.uploadFile)", entry.checksum))
    }
    for service in FeedbackUpload.Service.allCases { try pack(members[service] ?? [], as: service.archive) }
    return answers
  }

  private func update(
    _ grade: SubmissionGrade, _ rows: [Gradebook.Row], _ upload: FeedbackUpload?, in folder: String
  ) throws -> CacheEntry {
    let settings = gradebook.settings
    let isReleased = !rows.isEmpty && rows.allSatisfy { $0.grade?.isWithheld == false }
    let inputs = try Inputs(
      author: grade.author, students: rows.map(\.student), results: rows.map(\.result), isReleased: isReleased,
      daysLate: rows.map(\.daysLate),
      manual: rows.map(\.manual), weights: settings.weights,
      lateRule: [settings.late?.percentPerDay, settings.late?.maxPercent], upload: upload, questions: questionsChecksum
    ).jsonLine()
    let cache = ReportCache<CacheEntry>(
      folder: "\(output.root.path)/\(folder)", name: ".page.cache",
      files: [GradeReports.gradeFile, "index.html", "results.json", Self.uploadFile])
    if let cacheEntry = cache.read(), cacheEntry.inputs == inputs { return cacheEntry }

    var full = try reports.unabridged(grade).withoutHiddenDetails
    if isReleased { full = full.released }
    let page = GradePage(grade: full, rows: rows, settings: settings)
    let html = page.html
    try output.write(html, to: "\(folder)/index.html")
    // The file has one score, so it cannot include points that differ within a team.
    let manual = rows.allSatisfy { $0.manual == rows[0].manual } ? rows.first?.manual : nil
    let results = GradescopeResults(page.grade, manual: manual ?? ManualPoints(), isHeld: rows.areHeld)
    try output.write(results.text(), to: "\(folder)/results.json")
    let bytes = try upload?.contents(page: page.redacted?.html ?? html)
    if let bytes { try Data(bytes).write(to: output.url("\(folder)/\(Self.uploadFile)"), options: .atomic) }
    let cacheEntry = CacheEntry(inputs: inputs, checksum: CRC32.of(bytes ?? []), answers: answers(in: full))
    reports.cacheGrade(in: "\(folder)/\(GradeReports.gradeFile)")
    cache.write(cacheEntry)
    return cacheEntry
  }

  private func answers(in grade: SubmissionGrade) -> [Int: WrittenAnswers] {
    grade.labs.reduce(into: [:]) { answers, lab in
      guard let text = lab.answers else { return }
      answers[lab.lesson] = questions[lab.lesson]?.answers(in: text.excerpt(of: AnswersPage.maxLength))
    }
  }

  /// Replaces an archive. An outdated or partial one must never be left under its name.
  private func pack(_ members: [Member], as name: String) throws {
    if output.isFolder(name) { throw CommandError.environment("cannot write \(name), because it is a folder") }
    if output.exists(name) { try FileManager.default.removeItem(at: output.url(name)) }
    guard !members.isEmpty else { return }
    let partial = ".\(name).partial"
    try output.write("", to: partial)
    let file = try FileHandle(forWritingTo: output.url(partial))
    defer { try? file.close() }
    var zip = ZipWriter()
    for member in members {
      try zip.add(member.path, output.bytes(of: member.source), checksum: member.checksum)
      try file.write(contentsOf: zip.drain())
    }
    try file.write(contentsOf: zip.archive)
    try FileManager.default.moveItem(at: output.url(partial), to: output.url(name))
  }
}
