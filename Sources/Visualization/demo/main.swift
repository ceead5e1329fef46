// The demo program implements `lab demo`, which shows a simulated cluster and its clients in the terminal.
//
// A `Demo` steps through a list of `Scene`s, each of which acts on a `DemoCluster`, for example by crashing the leader.
// `Reporter` describes notable events as `Note`s. `DemoRunner` either draws the run as full-screen `Frame`s or prints
// the notes as text or JSON, and then prints the linearizability checker's verdict. With `--script`, `ScriptRunner`
// executes the commands in a scenario file instead.
//
// Start with Demo.swift.

import Console
import Course
import Foundation
import TerminalPlayer

let help = Lesson.expanding(String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed)
Program(name: "lab", help: help).run { commandLine, terminal in
  let environment = ProcessInfo.processInfo.environment
  var options = try Options(parsing: commandLine)
  if let path = options.script, let lesson = options.lesson {
    return ExitCode(isSuccess: try ScriptRunner(path: path, lesson: lesson).run(on: terminal))
  }
  options.source = environment[CommandName.labVariable, default: ""]
  let mode = OutputMode(options, environment: environment, isTerminal: RawTerminal.isAvailable)
  return ExitCode(isSuccess: try DemoRunner(options, on: terminal).run(as: mode))
}
