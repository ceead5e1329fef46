import Foundation

/// How the user invoked a program that is both an executable product and a command of `lab`.
package struct CommandName: Sendable {
  /// The environment variable that `lab` sets for the programs it starts. Its value is the option that chose their
  /// servers, such as ` --mine`, or empty.
  package static let labVariable = "RAFTLABS_LAB"

  package static let raft = CommandName(product: "raft", labCommand: "cluster")
  package static let history = CommandName(product: "history", labCommand: "history")

  let product: String
  let labCommand: String
  var isRunByLab = ProcessInfo.processInfo.environment[labVariable] != nil

  /// The command that runs the program.
  package var command: String { isRunByLab ? labInvocation : product }
  /// The command that prints its help.
  package var helpCommand: String { isRunByLab ? "swift run lab help \(labCommand)" : "\(product) --help" }
  /// The name before each error message.
  package var prefix: String { isRunByLab ? "lab" : product }

  private var labInvocation: String { "swift run lab \(labCommand)" }

  /// The program with this help text, which is written for `lab`.
  package func program(help: String) -> Program {
    Program(name: prefix, help: isRunByLab ? help : standalone(help))
  }

  /// The help text without `lab`, and without `--mine`, which only `lab` implements.
  private func standalone(_ help: String) -> String {
    let shift = String(repeating: " ", count: labInvocation.count - product.count)
    var lines: [String] = []
    var previous = ""
    for line in help.replacing(" [--mine]", with: "").split(separator: "\n", omittingEmptySubsequences: false) {
      // An option's description and a usage line both continue on deeply indented lines.
      let isContinuation = line.hasPrefix(shift)
      if !isContinuation { previous = String(line) }
      guard !previous.contains("--mine") else { continue }
      let text = isContinuation && previous.contains(labInvocation) ? line.dropFirst(shift.count) : line
      lines.append(
        text.replacing(labInvocation, with: product).replacing("lab \(labCommand)", with: product).description)
    }
    return lines.joined(separator: "\n")
  }
}
