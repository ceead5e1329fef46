import Console
import Foundation

/// What every command needs: the checkout it works on, and where it writes.
package struct Context: Sendable {
  package let checkout: Checkout
  package let terminal: Terminal

  package init(checkout: Checkout, terminal: Terminal) {
    self.checkout = checkout
    self.terminal = terminal
  }

  /// The context of a command that is started in the present folder.
  package static func current(_ terminal: Terminal) throws -> Context {
    let folder = URL(fileURLWithPath: FileManager.default.currentDirectoryPath, isDirectory: true)
    return Context(checkout: try .around(folder), terminal: terminal)
  }

  /// Prints a result: its text for a person, its document for a program.
  package func show(
    _ format: OutputFormat, text: @autoclosure () throws -> String, document: @autoclosure () throws -> some Encodable
  ) throws {
    switch format {
    case .text: try terminal.say(text())
    case .json: try terminal.say(document().json())
    }
  }

  /// Refuses a lesson whose files are not here, or whose own earlier lessons are not, if it is to stand on them.
  package func require(_ lesson: Lesson, from source: CodeSource) throws {
    for needed in source.isOwn ? source.ownLessons(for: lesson) : [lesson] {
      let folder = source.isOwn ? needed.labFolder : needed.sourceFolder
      if let loss = MissingFiles(of: needed, in: checkout), loss.folder == folder {
        throw CommandError.environment(loss.text)
      }
      guard !checkout.exists(folder) else { continue }
      if !source.isOwn, checkout.holds(needed) {
        throw CommandError.environment(
          "the solution of lesson \(needed.number) is not in this checkout (\(folder) is missing)")
      }
      let here = Lesson.all.filter { checkout.holds($0) }.map { "\($0.number)" }.joined(separator: ", ")
      throw CommandError.usage(
        "lesson \(needed.number) is not in this checkout (\(folder) is missing); what is here: \(here)")
    }
    guard source.isOwn else { return }
    try requireParts(for: lesson, source)
    for own in checkout.ownLessons(for: lesson, source) where try !checkout.pagesToCome(of: own).isEmpty {
      throw CommandError.usage(
        "lesson \(own.number) is not begun: `swift run lab start \(own.number)` brings its server")
    }
  }

  /// Refuses a guided lesson that would have to build on one in open form.
  package func requireParts(for lesson: Lesson, _ source: CodeSource = .labs) throws {
    guard let open = checkout.missingParts(for: lesson, source) else { return }
    throw CommandError.failed(
      "in guided form lesson \(lesson.number) builds on the parts of lesson \(open.number), and you have designed your"
        + " own; go on in open form (`swift run lab start \(lesson.number) --open`), or solve lesson \(open.number) in"
        + " guided form, too (`swift run lab start \(open.number) --guided`)")
  }
}
