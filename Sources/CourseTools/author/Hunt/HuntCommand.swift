import Console
import Course
import Foundation
import KnownBugs

/// `lab hunt`: a known bug is put into the solution, a test fails, and the reader finds the line.
struct HuntCommand: Equatable {
  static let name = "hunt"
  private static let tries = 3
  /// What a hunter reads, and what was found so far. Git ignores it.
  static let folder = ".hunt"

  let lesson: Lesson
  /// The bug, if a certain one is asked for.
  var id: String?

  private var solved: String { "\(Self.folder)/found-\(lesson.number).txt" }

  func run(in context: Context) throws -> Bool {
    try context.require(lesson, from: .reference)
    let hunt = try choose(in: context.checkout)
    let failure = try FolderLock.hold(context.checkout.makeFolder(".build/lab/zoo"), on: context.terminal) {
      try play(hunt, in: context)
    }
    try bringFiles(of: hunt, to: context.checkout)
    let folder = "\(Self.folder)/\(lesson.name)"
    try context.terminal.say(
      """
      \(failure)

      There is a mistake in one of the files in \(folder). Which line is it? You have \(Self.tries) tries.
      """)
    guard try ask(about: hunt, on: context.terminal, answer: { readLine() }) else { return true }
    let found = context.checkout.exists(solved) ? try context.checkout.text(of: solved) : ""
    try context.checkout.write(found + hunt.bug.id + "\n", to: solved)
    return true
  }

  /// The bug that was asked for, or one that was not found yet.
  private func choose(in checkout: Checkout) throws -> Hunt {
    let hunts = try Zoo(lesson: lesson, checkout: checkout).hunts()
    if let id {
      guard let hunt = hunts.first(where: { $0.bug.id == id }) else {
        throw CommandError.usage("there is no hunt for \"\(id)\" in lesson \(lesson.number)")
      }
      return hunt
    }
    let found = checkout.exists(solved) ? try checkout.text(of: solved).lines.map { String($0) } : []
    guard let hunt = hunts.filter({ !found.contains($0.bug.id) }).randomElement() else {
      throw CommandError.failed(
        "you have found all \(hunts.count) bugs of lesson \(lesson.number); delete \(solved) to begin anew")
    }
    return hunt
  }

  /// Runs the suite on the bug, and returns the failure that points most closely at it.
  private func play(_ hunt: Hunt, in context: Context) throws -> String {
    context.terminal.note("Building lesson \(lesson.number) with a mistake in it …")
    let zoo = Zoo(lesson: lesson, checkout: context.checkout)
    var player = try ZooBase(zoo, on: context.terminal).players(1, context.terminal)[0]
    let texts = try zoo.edited(hunt.bug)
    guard case .played(let results) = try player.play(texts, on: .allScripts, until: { _ in true }),
      let focus = results.closest
    else {
      throw CommandError.failed(
        "no test fails with bug \(hunt.bug.id); `swift run lab bugs \(lesson.number)` says more")
    }
    let report = focus.shownFailure?.report ?? focus.headline ?? ""
    return "\(focus.test): \(focus.title)\n\n\(report)"
  }

  /// Puts the lesson's files where the hunter can read them, with the bug.
  private func bringFiles(of hunt: Hunt, to checkout: Checkout) throws {
    for file in checkout.files(in: lesson.sourceFolder, endingIn: ".swift") {
      let text = file == hunt.file ? hunt.text : try checkout.text(of: "\(lesson.sourceFolder)/\(file)")
      try checkout.write(text, to: "\(Self.folder)/\(lesson.name)/\(file)")
    }
  }

  /// Takes answers until one is right, or there were enough, and explains the bug. Returns whether it was found.
  func ask(about hunt: Hunt, on terminal: Terminal, answer: () -> String?) throws -> Bool {
    var left = Self.tries
    while left > 0 {
      try terminal.write("\nFILE:LINE> ")
      guard let words = answer() else { break }
      guard let judgement = hunt.judge(words) else {
        try terminal.say("An answer is a file and a line, as in Name.swift:12.")
        continue
      }
      left -= 1
      switch judgement {
      case .found:
        try terminal.say("That is it.\n\n" + explanation(of: hunt))
        return true
      case .rightFunction: try terminal.say("The function is right. The line is another one.")
      case .rightFile:
        try terminal.say("The file is right. Look at \(hunt.function.map { "`\($0)`" } ?? "the others").")
      case .elsewhere: try terminal.say("It is not there. Look at \(hunt.file).")
      }
    }
    try terminal.say("\n" + explanation(of: hunt))
    return false
  }

  private func explanation(of hunt: Hunt) -> String {
    let edit = hunt.bug.edits[0]
    let why = hunt.bug.why.map { "\n\($0)" } ?? ""
    return """
      \(hunt.file):\(hunt.lines.lowerBound): \(hunt.bug.name).\(why)

      The solution has:

      \(edit.find.trimmingCharacters(in: .newlines))

      Here it was:

      \(edit.replacement.trimmed.isEmpty ? "nothing" : edit.replacement.trimmingCharacters(in: .newlines))
      """
  }
}

extension HuntCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(words, of: Self.name)
    lesson = try arguments.lesson(for: Self.name)
    try arguments.refuseOperands(after: 2)
    id = arguments.operands.dropFirst().first
  }
}
