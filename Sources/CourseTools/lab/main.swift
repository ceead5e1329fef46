// The lab program is the course's command-line tool. Students use it to start a lesson, run its tests, get hints,
// replay failures and submit their work.
//
// `Commands` parses the command line. A subcommand is usually either a `Command`, which runs in this process, or a
// `Tool`, which is a separate program that `lab` builds and launches on demand. `lab` itself imports no lesson, so it
// still works when a student's code does not compile.
//
// Start with CommandLine/Commands.swift. Then follow `lab test` in the Testing folder: `TestCommand` parses the
// options, `TestRun` builds and runs the suite, and `Report` formats the results.

import Console
import Course

Program(name: "lab").run { arguments, terminal in
  if arguments == ["--version"] {
    try terminal.printLine("RaftLabs \(CourseVersion.current)")
    return ExitCode(isSuccess: true)
  }
  let context = Result { try Context.current(terminal) }
  if arguments.first != InitCommand.name, let code = try (try? context.get())?.runOwnLabIfOtherVersion(arguments) {
    return code
  }
  let commands = Commands(in: (try? context.get())?.checkout)
  switch try commands.invocation(of: arguments) {
  case .help(let text):
    // Help works in any folder.
    try terminal.printLine(text.reflowed(to: terminal.reportColumns))
    return ExitCode(isSuccess: true)
  case .command(let command): return ExitCode(isSuccess: try command.run(in: context.get()))
  case .tool(let tool, let arguments): return try tool.run(arguments, in: context.get())
  case .initialize(let command):
    try command.run(on: terminal)
    return ExitCode(isSuccess: true)
  }
}
