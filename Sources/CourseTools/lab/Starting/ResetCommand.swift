import Console
import Course
import Foundation

/// `lab reset`: restores a lesson's original files, after backing up the student's versions.
struct ResetCommand: Command {
  static let name = "reset"
  static let example = "reset 1"
  static let purpose = "back up your work on lesson 1 and start over"

  let lesson: Lesson
  /// The files to reset; empty for all files in the lesson.
  var names: [String] = []

  func run(in context: Context) throws -> Bool {
    let checkout = context.checkout
    let files = try LessonFiles(of: lesson, in: checkout).files.filter { $0.path.hasSuffix(".swift") }
    guard files.contains(where: { $0.text != nil }) else {
      throw CommandError.environment(
        "cannot find the original files for lesson \(lesson.number) in \(lesson.sourceFolder),"
          + " \(HandoutRecord.file) or the git history of \(lesson.labFolder); download the course again")
    }
    let changed = try chosen(from: files).filter { $0.state != .untouched }
    guard !changed.isEmpty else {
      try context.terminal.printLine("Nothing to reset: the files already match the originals.")
      return true
    }
    let folder = try checkout.backUp(changed, of: lesson)
    for file in changed {
      if let text = file.text {
        try checkout.write(text, to: file.path)
        try context.terminal.printLine("restored  \(file.path)")
      } else {
        try FileManager.default.removeItem(at: checkout.url(file.path))
        try context.terminal.printLine("removed   \(file.path)")
      }
    }
    if let folder { try context.terminal.printLine("\nYour previous files were saved in \(folder).") }
    return true
  }

  private func chosen(from files: [LessonFiles.File]) throws -> [LessonFiles.File] {
    guard !names.isEmpty else { return files }
    return try names.map { name in
      guard let file = files.first(where: { $0.path == name || $0.path.hasSuffix("/\(name)") }) else {
        let known = files.map { String($0.path.dropFirst(lesson.labFolder.count + 1)) }
        throw CommandError.usage(
          "lesson \(lesson.number) has no file \"\(name)\"; its files are \(known.joined(separator: ", "))"
            + Spelling.suggestion(for: name, among: known))
      }
      return file
    }
  }
}

extension ResetCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(rawArguments, of: Self.name)
    lesson = try arguments.lesson(for: Self.name)
    names = Array(arguments.operands.dropFirst())
  }

  static let help = """
    swift run lab reset N [FILE ...]

    Restores the original versions of the named files, or of all files in lesson N. Files that you added are removed.
    Your versions are saved first in the folder .replaced, which git ignores.

    Examples:
      swift run lab reset 1
      swift run lab reset 1 Election.swift
    """
}
