// The Console module provides the argument parsing, output and error handling that the command-line programs share.
//
// A program's main.swift calls `Program.run` with a closure. The closure parses the command line with `Arguments` and
// prints through a `Terminal`. It either returns an `ExitCode` or throws a `CommandError`, which `Program` turns into a
// message and an exit code. The module also has helpers for formatting text, JSON and HTML.
//
// Start with `Program` below, then read Arguments.swift.

import Foundation

/// The exit status of a process.
package struct ExitCode: Equatable, Sendable {
  package let rawValue: Int32

  package init(_ rawValue: Int32) { self.rawValue = rawValue }

  /// 0 on success, 1 if a test or check failed.
  package init(isSuccess: Bool) { self.init(isSuccess ? 0 : CommandError.Kind.failed.rawValue) }
}

/// The behavior that all executables of this package share: `--help`, one-line errors, and exit codes.
package struct Program {
  /// The prefix of error messages, as in `lab: there is no lesson "9"`.
  package let name: String
  /// The help text: usage, options and examples.
  package let help: String

  package init(name: String, help: String = "") {
    self.name = name
    self.help = help
  }

  /// Whether an argument is a help flag.
  package static func isHelpFlag(_ argument: String) -> Bool { argument == "--help" || argument == "-h" }

  /// Runs `body` with the process's arguments, and exits with the resulting code.
  package func run(_ body: ([String], Terminal) throws -> ExitCode) -> Never {
    Output.ignoreSIGPIPE()
    exit(exitCode(of: Array(CommandLine.arguments.dropFirst()), on: .current(), body).rawValue)
  }

  /// Runs `body` with the given arguments and returns its exit code. If it throws, prints the error and returns the
  /// error's code.
  package func exitCode(
    of arguments: [String], on terminal: Terminal, _ body: ([String], Terminal) throws -> ExitCode
  ) -> ExitCode {
    do {
      if !help.isEmpty, arguments.contains(where: Self.isHelpFlag) {
        try terminal.printLine(help)
        return ExitCode(isSuccess: true)
      }
      return try body(arguments, terminal)
    } catch let error as CommandError {
      terminal.printStatus("\(name): \(error.message)")
      return ExitCode(error.kind.rawValue)
    } catch {
      terminal.printStatus("\(name): \(error.localizedDescription)")
      return ExitCode(CommandError.Kind.environment.rawValue)
    }
  }
}
