import Console
import Course

/// `lab edit`: makes editors and `swift test` use the student's files for a lesson.
struct EditCommand: Command {
  static let name = "edit"
  static let example = "edit 1"
  static let purpose = "set up VS Code or Xcode for your code in lesson 1"

  /// Nil to switch back to the reference solutions.
  let lesson: Lesson?

  func run(in context: Context) throws -> Bool {
    if let lesson { try context.require(lesson, from: .labs) }
    try EditedLab.select(lesson, in: context.checkout)
    try context.terminal.printLine(
      paragraphs.map { $0.wrapped(to: context.terminal.reportColumns) }.joined(separator: "\n\n"))
    return true
  }

  private var paragraphs: [String] {
    guard let lesson else { return ["Your editor and `swift test` now use the reference solutions."] }
    return [
      "Your editor and `swift test` now use your files in \(lesson.labFolder), and only this lab's tests. Open the"
        + " course folder in VS Code, or Package.swift in Xcode.",
      "The setting is one line in Package.swift. It follows you when you start another lab. To get the solutions"
        + " back, run `swift run lab edit --off`.",
    ]
  }
}

extension EditCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(rawArguments, of: Self.name, flags: ["--off"])
    lesson = try arguments.has("--off") ? nil : arguments.lesson(for: Self.name)
    try arguments.rejectOperands(after: lesson == nil ? 0 : 1)
  }

  static let help = """
    swift run lab edit N | --off

    Gives you code completion, diagnostics and the test button for lab N in VS Code, Xcode and other editors. It changes
    one line in Package.swift, so that the package consists of your files for that lab, its tests and `lab`. From then on,
    `swift test` tests that lab, and `lab start` switches to the lab that you start. Other `lab` commands are unaffected.

      --off            switch back to the reference solutions

    Examples:
      swift run lab edit 1
      swift run lab edit --off
    """
}
