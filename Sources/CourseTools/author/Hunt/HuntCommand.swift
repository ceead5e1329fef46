import Console
import Course
import Foundation
import KnownBugs

/// `lab hunt`: plants a known bug in the reference solution, shows a failing test, and asks the user to find the line.
struct HuntCommand: Equatable {
  static let name = "hunt"
  private static let maxGuesses = 3
  /// The folder for the code to read and the list of bugs found so far. Git ignores it.
  static let folder = ".hunt"

  let lesson: Lesson
  /// The bug to plant; nil for a random one.
  var id: String?

  private var foundBugsPath: String { "\(Self.folder)/found-\(lesson.number).txt" }

  func run(in context: Context) throws -> Bool {
    try context.require(lesson, from: .reference)
    let hunt = try choose(in: context.checkout)
    let failure = try FolderLock.withLock(context.checkout.makeFolder(".build/lab/zoo"), on: context.terminal) {
      try runSuite(hunt, in: context)
    }
    try copyFiles(of: hunt, to: context.checkout)
    let folder = "\(Self.folder)/\(lesson.name)"
    try context.terminal.printLine(
      """
      \(failure)

      One of the files in \(folder) has a bug. Which line is it on? You have \(Self.maxGuesses) guesses.
      """)
    guard try readGuesses(for: hunt, on: context.terminal, answer: { readLine() }) else { return true }
    let found = context.checkout.exists(foundBugsPath) ? try context.checkout.text(of: foundBugsPath) : ""
    try context.checkout.write(found + hunt.bug.id + "\n", to: foundBugsPath)
    return true
  }

  /// The requested bug, or a random one that the user has not found yet.
  private func choose(in checkout: Checkout) throws -> Hunt {
    let hunts = try Zoo(lesson: lesson, checkout: checkout).hunts()
    if let id {
      guard let hunt = hunts.first(where: { $0.bug.id == id }) else {
        throw CommandError.usage("lesson \(lesson.number) has no bug \"\(id)\" that can be hunted")
      }
      return hunt
    }
    let found = checkout.exists(foundBugsPath) ? try checkout.text(of: foundBugsPath).lines.map { String($0) } : []
    guard let hunt = hunts.filter({ !found.contains($0.bug.id) }).randomElement() else {
      throw CommandError.failed(
        "you have found all \(hunts.count) bugs in lesson \(lesson.number); delete \(foundBugsPath) to start over")
    }
    return hunt
  }

  /// Runs the suite with the bug applied, and returns the most informative failure.
  private func runSuite(_ hunt: Hunt, in context: Context) throws -> String {
    context.terminal.printStatus("Building lesson \(lesson.number) with a planted bug …")
    let zoo = Zoo(lesson: lesson, checkout: context.checkout)
    var runner = try BaselineBuild(zoo, on: context.terminal).runners(1, context.terminal)[0]
    let texts = try zoo.edited(hunt.bug)
    guard case .completed(let results) = try runner.runTests(texts, on: .allScripts, until: { _ in true }),
      let focus = results.reportedFailure
    else {
      throw CommandError.failed(
        "no test fails with bug \(hunt.bug.id); run `swift run lab bugs \(lesson.number)` for details")
    }
    let report = focus.shownFailure?.report ?? focus.headline ?? ""
    return "\(focus.test): \(focus.shownTitle)\n\n\(report)"
  }

  /// Copies the lesson's files to the hunt folder, with the bug applied.
  private func copyFiles(of hunt: Hunt, to checkout: Checkout) throws {
    for file in checkout.swiftFiles(in: lesson.sourceFolder) {
      let text = file == hunt.file ? hunt.text : try checkout.text(of: "\(lesson.sourceFolder)/\(file)")
      try checkout.write(text, to: "\(Self.folder)/\(lesson.name)/\(file)")
    }
  }

  /// Reads guesses until one is correct or none are left, then explains the bug. Returns whether it was found.
  func readGuesses(for hunt: Hunt, on terminal: Terminal, answer: () -> String?) throws -> Bool {
    var remaining = Self.maxGuesses
    while remaining > 0 {
      try terminal.write("\nFILE:LINE> ")
      guard let guess = answer() else { break }
      guard let judgement = hunt.judge(guess) else {
        try terminal.printLine("Enter a file name and a line number, such as Name.swift:12.")
        continue
      }
      remaining -= 1
      switch judgement {
      case .found:
        try terminal.printLine("Correct!\n\n" + explanation(of: hunt))
        return true
      case .rightFunction: try terminal.printLine("That is the right function, but the wrong line.")
      case .rightFile:
        try terminal.printLine(
          "That is the right file. Look at \(hunt.function.map { "`\($0)`" } ?? "the rest of it").")
      case .elsewhere: try terminal.printLine("That is the wrong file. Look at \(hunt.file).")
      }
    }
    try terminal.printLine("\n" + explanation(of: hunt))
    return false
  }

  private func explanation(of hunt: Hunt) -> String {
    let edit = hunt.bug.edits[0]
    let why = hunt.bug.explanation.map { "\n\($0)" } ?? ""
    return """
      \(hunt.file):\(hunt.lines.lowerBound): \(hunt.bug.name).\(why)

      The correct code is:

      \(edit.find.trimmingCharacters(in: .newlines))

      The bug replaced it with:

      \(edit.replacement.trimmed.isEmpty ? "(nothing)" : edit.replacement.trimmingCharacters(in: .newlines))
      """
  }
}

extension HuntCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(rawArguments, of: Self.name)
    lesson = try arguments.lesson(for: Self.name)
    try arguments.rejectOperands(after: 2)
    id = arguments.operands.dropFirst().first
  }
}
