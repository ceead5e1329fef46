import Console
import Course

Program(name: "lab").run { words, terminal in
  if words == ["--version"] {
    try terminal.say("RaftLabs \(CourseVersion.current)")
    return ExitCode(isGood: true)
  }
  let context = Result { try Context.current(terminal) }
  if words.first != InitCommand.name, let code = try (try? context.get())?.runOwnLabIfOtherVersion(words) {
    return code
  }
  let commands = Commands(in: (try? context.get())?.checkout)
  switch try commands.invocation(of: words) {
  case .help(let text):
    // Help works in any folder.
    try terminal.say(text.reflowed(to: terminal.reportColumns))
    return ExitCode(isGood: true)
  case .command(let command): return ExitCode(isGood: try command.run(in: context.get()))
  case .tool(let tool, let words): return try tool.run(words, in: context.get())
  case .initialize(let command):
    try command.run(on: terminal)
    return ExitCode(isGood: true)
  }
}
