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
}
