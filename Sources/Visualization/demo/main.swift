import Console
import Foundation
import TerminalPlayer

// `lab demo`: runs a simulated cluster with clients in the terminal.

let help = String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed
Program(name: "lab", help: help).run { words, terminal in
  let environment = ProcessInfo.processInfo.environment
  var options = try Options(parsing: words)
  if let path = options.script, let lesson = options.lesson {
    return ExitCode(isGood: try ScriptRunner(path: path, lesson: lesson).run(on: terminal))
  }
  options.source = environment[CommandName.labVariable, default: ""]
  let manner = Manner(options, environment: environment, isTerminal: RawTerminal.isThere)
  return ExitCode(isGood: try DemoRunner(options, on: terminal).play(as: manner))
}
