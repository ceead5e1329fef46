import Console
import Course
import Foundation

/// `lab reset`: puts files of a lesson back to what they were at first, and keeps what it replaces.
struct ResetCommand: Command {
  static let name = "reset"
  static let example = "reset 1"
  static let purpose = "begin lesson 1 again; what you have written is kept"

  let lesson: Lesson
  /// The names of the files; all files of the lesson if none is named.
  var names: [String] = []

  func run(in context: Context) throws -> Bool {
    let checkout = context.checkout
    let files = try LessonFiles(of: lesson, in: checkout).files.filter { $0.path.hasSuffix(".swift") }
    guard files.contains(where: { $0.text != nil }) else {
      throw CommandError.environment(
        "the original files of lesson \(lesson.number) are unknown: there is no \(lesson.sourceFolder), no"
          + " \(HandoutRecord.file) and no git history of \(lesson.labFolder); download the course again")
    }
    let changed = try chosen(from: files).filter { $0.state != .untouched }
    guard !changed.isEmpty else {
      try context.terminal.say("Nothing to reset: the files are as they were at first.")
      return true
    }
    let folder = try checkout.keep(changed, of: lesson)
    for file in changed {
      if let text = file.text {
        try checkout.write(text, to: file.path)
        try context.terminal.say("as at first  \(file.path)")
      } else {
        try FileManager.default.removeItem(at: checkout.url(file.path))
        try context.terminal.say("taken away   \(file.path)")
      }
    }
    if let folder { try context.terminal.say("\nWhat was there before is in \(folder).") }
    return true
  }

  private func chosen(from files: [LessonFiles.File]) throws -> [LessonFiles.File] {
    try names.isEmpty
      ? files
      : names.map { name in
        guard let file = files.first(where: { $0.path == name || $0.path.hasSuffix("/\(name)") }) else {
          let known = files.map { String($0.path.dropFirst(lesson.labFolder.count + 1)) }
          throw CommandError.usage(
            "lesson \(lesson.number) has no file \"\(name)\"; it has \(known.joined(separator: ", "))"
              + Spelling.suggestion(for: name, among: known))
        }
        return file
      }
  }
}

extension ResetCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(words, of: Self.name)
    lesson = try arguments.lesson(for: Self.name)
    names = Array(arguments.operands.dropFirst())
  }

  static let help = """
    swift run lab reset N [FILE ...]

    Puts the files of lesson N, or those that you name, back to what they were at first. What you have written is kept
    in the folder .replaced, which git ignores.

    Examples:
      swift run lab reset 1
      swift run lab reset 1 Election.swift
    """
}
