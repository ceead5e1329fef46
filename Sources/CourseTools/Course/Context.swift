import Console
import Foundation

/// The checkout that a command works on, and the terminal that it prints to.
package struct Context: Sendable {
  package let checkout: Checkout
  package let terminal: Terminal

  package init(checkout: Checkout, terminal: Terminal) {
    self.checkout = checkout
    self.terminal = terminal
  }

  /// The context of a command that was started in the working directory.
  package static func current(_ terminal: Terminal) throws -> Context {
    let folder = URL(fileURLWithPath: FileManager.default.currentDirectoryPath, isDirectory: true)
    return Context(checkout: try .containing(folder), terminal: terminal)
  }

  /// Prints a result as text or as JSON.
  package func show(
    _ format: OutputFormat, text: @autoclosure () throws -> String, document: @autoclosure () throws -> some Encodable
  ) throws {
    switch format {
    case .text: try terminal.printLine(text())
    case .json: try terminal.printLine(document().json())
    }
  }

  /// Throws unless the lesson, and every earlier lesson that it needs from this source, can be built.
  package func require(_ lesson: Lesson, from source: CodeSource) throws {
    for needed in source.isOwn ? source.ownLessons(for: lesson) : [lesson] {
      let folder = source.isOwn ? needed.labFolder : needed.sourceFolder
      if let missing = MissingFiles(of: needed, in: checkout), missing.folder == folder {
        throw CommandError.environment(missing.text)
      }
      guard !checkout.exists(folder) else { continue }
      if !source.isOwn, checkout.hasLab(needed) {
        throw CommandError.environment(
          "the reference solution for lesson \(needed.number) is not in this checkout (\(folder) is missing)")
      }
      let available = Lesson.all.filter { checkout.hasLab($0) }.map { "\($0.number)" }.joined(separator: ", ")
      throw CommandError.usage(
        "lesson \(needed.number) is not in this checkout (\(folder) is missing); available lessons: \(available)")
    }
    guard source.isOwn else { return }
    if source == .latest { _ = try checkout.latestServer(for: lesson) }
    try requireComponents(for: lesson, source)
    for own in checkout.ownLessons(for: lesson, source) where try !checkout.lockedServerFiles(of: own).isEmpty {
      throw CommandError.usage(
        "you have not started lesson \(own.number) yet; run `swift run lab start \(own.number)` first")
    }
  }

  /// Throws if a guided lesson would have to build on a lesson in open form.
  package func requireComponents(for lesson: Lesson, _ source: CodeSource = .labs) throws {
    guard let open = checkout.lessonLackingComponents(for: lesson, source) else { return }
    throw CommandError.failed(
      "the guided form of lesson \(lesson.number) needs the components from lesson \(open.number), which you"
        + " solved in open form. Either continue in open form with `swift run lab start \(lesson.number) --open`, or"
        + " solve lesson \(open.number) in guided form too with `swift run lab start \(open.number) --guided`")
  }
}
