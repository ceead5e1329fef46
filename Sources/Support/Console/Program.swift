import Foundation

/// The end of a program, as the shell sees it.
package struct ExitCode: Equatable, Sendable {
  package let rawValue: Int32

  package init(_ rawValue: Int32) { self.rawValue = rawValue }

  /// 0 if all is well, 1 if a test or a check failed.
  package init(isGood: Bool) { self.init(isGood ? 0 : CommandError.Kind.failed.rawValue) }
}

/// What all programs of this package have in common: `--help`, problems in one line, and exit codes.
package struct Program {
  /// The name before every problem, as in `lab: there is no lesson "9"`.
  package let name: String
  /// How to call it, what its options do, and examples.
  package let help: String

  package init(name: String, help: String = "") {
    self.name = name
    self.help = help
  }

  /// Whether a word of a command line asks for help.
  package static func asksForHelp(_ word: String) -> Bool { word == "--help" || word == "-h" }

  /// Runs the body on the words of the command line, and ends the process with its exit code.
  package func run(_ body: ([String], Terminal) throws -> ExitCode) -> Never {
    Output.reportClosedPipes()
    exit(exitCode(of: Array(CommandLine.arguments.dropFirst()), on: .current(), body).rawValue)
  }

  /// Runs the body on these words, and returns its exit code; if it throws, that of the problem.
  package func exitCode(
    of words: [String], on terminal: Terminal, _ body: ([String], Terminal) throws -> ExitCode
  ) -> ExitCode {
    do {
      if !help.isEmpty, words.contains(where: Self.asksForHelp) {
        try terminal.say(help)
        return ExitCode(isGood: true)
      }
      return try body(words, terminal)
    } catch let problem as CommandError {
      terminal.note("\(name): \(problem.message)")
      return ExitCode(problem.kind.rawValue)
    } catch {
      terminal.note("\(name): \(error.localizedDescription)")
      return ExitCode(CommandError.Kind.environment.rawValue)
    }
  }
}
