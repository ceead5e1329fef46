import Console
import Course
import Foundation

/// `lab submit`: writes the archive that a student hands in.
struct SubmitCommand: Command {
  static let name = "submit"
  static let example = "submit"
  static let purpose = "put your files into one archive, to hand it in"

  /// The lessons that the command line names, in their order; none for all lessons with work in them.
  var lessons: [Lesson] = []
  /// The file for the archive, as seen from the folder that the command was started in.
  var output: String?
  var force = false
  var format = OutputFormat.text

  /// The archive's name if the command line gives none. Named lessons are part of it: one archive does not replace
  /// another.
  private var usualName: String { "submission\(lessons.map { "-\($0.number)" }.joined()).zip" }

  func run(in context: Context) throws -> Bool {
    let lessons = try chosenLessons(in: context)
    let archive = try SubmissionArchive(of: lessons, in: context.checkout)
    let file = output.map { URL(fileURLWithPath: $0) } ?? context.checkout.url(usualName)
    try archive.write(to: file, force: force)
    let receipt = SubmissionReceipt(
      archive: output ?? usualName, manifest: archive.manifest,
      standings: try lessons.map { try LessonStatus(of: $0, in: context.checkout) })
    try context.show(format, text: receipt.text(on: context.terminal), document: receipt.document)
    return true
  }

  private func chosenLessons(in context: Context) throws -> [Lesson] {
    guard lessons.isEmpty else {
      for lesson in lessons { try context.require(lesson, from: .labs) }
      return lessons
    }
    let worked = try Lesson.all.filter { try LessonFiles(of: $0, in: context.checkout).haveWork }
    guard !worked.isEmpty else {
      throw CommandError.failed(
        "no lesson has work of yours in it; `swift run lab submit 1` submits lesson 1 anyway")
    }
    return worked
  }
}

extension SubmitCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(words, of: Self.name, flags: ["--force"], values: ["--output", "--format"])
    let named = Set(try arguments.operands.map { try Lesson.named($0) })
    lessons = named.sorted { $0.number < $1.number }
    output = arguments.text("--output")
    force = arguments.has("--force")
    format = try arguments.format()
  }

  static let help = """
    swift run lab submit [N …] [--output FILE] [--force] [--format text|json]

    Puts your files of these lessons, or of all lessons with work of yours in them, into one zip archive, and says what
    is in it and what it was worth in the last test. Open holes, and files that have changed since the last test, are
    named and submitted.

      --output FILE    the archive; without it submission.zip (or submission-1-2.zip) beside Package.swift
      --force          overwrites a file that is not an earlier submission
      --format json    prints one JSON document

    Examples:
      swift run lab submit
      swift run lab submit 1 2 --output alice.zip
    """
}
