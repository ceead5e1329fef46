import Console
import Course
import Foundation

/// `lab submit`: creates the archive that a student submits.
struct SubmitCommand: Command {
  static let name = "submit"
  static let example = "submit"
  static let purpose = "pack your work into a zip archive for submission"

  /// The lessons to submit, in ascending order; empty for every lesson that the student has worked on.
  var lessons: [Lesson] = []
  /// The archive's path, relative to the working directory.
  var output: String?
  var force = false
  /// Whether the latest open-form Raft server replaces those of the earlier labs.
  var usesLatest = false
  var format = OutputFormat.text

  /// The default archive name. It includes the selected lessons, so that archives for different lessons do not
  /// overwrite each other.
  private var defaultName: String { "submission\(lessons.map { "-\($0.number)" }.joined()).zip" }

  func run(in context: Context) throws -> Bool {
    let lessons = try chosenLessons(in: context)
    let servers = try usesLatest ? latestServers(for: lessons, in: context.checkout) : [:]
    let statuses = try lessons.map { try status(of: $0, isReplaced: servers[$0] != nil, in: context.checkout) }
    let results = try statuses.map { try ShownResult(of: $0, in: context.checkout) }
    let helpers = try lessons.filter { servers[$0] == nil }.map { try HelperUse(by: $0, in: context.checkout) }
    let earlierLabs = try Lesson.all.filter { lab in
      let isUsed = results.flatMap(\.ownLabs).contains(lab.number) || helpers.flatMap(\.labs).contains(lab)
      return try isUsed && !lessons.contains(lab) && LessonFiles(of: lab, in: context.checkout).hasWork
    }
    let archive = try SubmissionArchive(
      of: lessons, servers: servers, earlierLabs: earlierLabs, results: results, swift: Toolchain.compilerVersion,
      in: context.checkout)
    let file = output.map { URL(fileURLWithPath: $0) } ?? context.checkout.url(defaultName)
    try archive.write(to: file, force: force)
    let receipt = SubmissionReceipt(
      archive: output ?? defaultName, manifest: archive.manifest, statuses: statuses, omitted: archive.omitted,
      origins: servers.mapValues(\.origin), unanswered: archive.unanswered, earlierLabs: earlierLabs, helpers: helpers,
      unreadable: archive.unreadable)
    try context.show(format, text: receipt.text(on: context.terminal), document: receipt.document)
    return true
  }

  /// The latest server for each earlier lab among `lessons`. Throws if it applies to none of them.
  private func latestServers(for lessons: [Lesson], in checkout: Checkout) throws -> [Lesson: PortedServer] {
    let labs = try checkout.labsOfLatestServer().filter(lessons.contains)
    let servers = try (labs.isEmpty ? lessons : labs).map { ($0, try checkout.latestServer(for: $0)) }
    return Dictionary(uniqueKeysWithValues: servers.filter { lab, server in lab != server.origin })
  }

  /// The recorded results do not apply to a lab whose server is replaced.
  private func status(of lesson: Lesson, isReplaced: Bool, in checkout: Checkout) throws -> LessonStatus {
    guard isReplaced else { return try LessonStatus(of: lesson, in: checkout) }
    let table = try checkout.pointsTable(of: lesson, in: .open)
    let suite = SuiteSize(tests: table.names.count, points: table.names.reduce(0) { $0 + table.points[$1, default: 0] })
    let mark = Mark(of: [], inLab: lesson.number, by: try checkout.settings(for: [lesson]).rubric)
    return LessonStatus(lesson: lesson, form: .open, open: [], holes: nil, tests: [], suite: suite, mark: mark)
  }

  private func chosenLessons(in context: Context) throws -> [Lesson] {
    guard lessons.isEmpty else {
      for lesson in lessons { try context.require(lesson, from: .labs) }
      return lessons
    }
    let editedLessons = try Lesson.all.filter { try LessonFiles(of: $0, in: context.checkout).hasWork }
    guard !editedLessons.isEmpty else {
      throw CommandError.failed(
        "you have not changed any lesson's files; to submit one anyway, name it, as in `swift run lab submit 1`")
    }
    return editedLessons
  }
}

extension ShownResult {
  fileprivate init(of status: LessonStatus, in checkout: Checkout) throws {
    let lesson = status.lesson
    let files = try checkout.checksum(of: lesson)
    let wasBuilt = status.tests.contains { $0.files == files }
    let source = status.tests.contains { $0.source == .allLabs } ? CodeSource.allLabs : .labs
    var mark = status.tests.isEmpty ? nil : status.mark.value
    var compiled: Bool? = wasBuilt ? true : nil
    if status.isBroken {
      mark = 0
      compiled = false
    }
    self.init(
      lesson: lesson.number, mark: mark, compiled: compiled, isCurrent: status.staleness == nil,
      failed: status.tests.filter { $0.violation != nil }.map(\.test),
      ownLabs: checkout.ownLessons(for: lesson, source).filter { $0 != lesson }.map(\.number))
  }
}

extension SubmitCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(
      rawArguments, of: Self.name, flags: ["--force", "--latest"], values: ["--output", "--format"])
    let named = Set(try arguments.operands.map { try Lesson.named($0) })
    lessons = named.sorted { $0.number < $1.number }
    output = arguments.text("--output")
    force = arguments.has("--force")
    usesLatest = arguments.has("--latest")
    format = try arguments.format()
  }

  static let help = """
    swift run lab submit [N …] [--latest] [--output FILE] [--force] [--format text|json]

    Packs your Swift files and answers.md for the given lessons into a zip archive. By default, it includes every lesson
    that you have worked on. It then lists the archive's contents and the marks from your latest test runs. Open holes,
    untested edits and unanswered questions produce a warning, but the files are still included.

    The archive records those marks and your Swift version, so that your instructor is told if the grader's mark
    differs. It also contains any earlier labs of yours that the lessons were built on.

      --latest         hand in your latest open-form Raft server for the earlier labs too; your files are not changed
      --output FILE    the archive to write (default: submission.zip, or submission-1-2.zip, next to Package.swift)
      --force          overwrite FILE even if it is not an earlier submission
      --format json    print the result as JSON

    Examples:
      swift run lab submit
      swift run lab submit 2 --latest
      swift run lab submit 1 2 --output alice.zip
    """
}
