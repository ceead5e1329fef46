import Console
import Course

// `lab grade`. The first three commands are for the grader itself: it checks the object files of a submission, and
// starts its tests under a supervisor, inside a sandbox.

private let help = String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed

switch CommandLine.arguments.dropFirst().first {
case LinkerCheck.name: Program(name: "grader").run { try LinkerCheck(parsing: $0).run(on: $1) }
case Supervisor.name: Program(name: "grader").run { words, _ in try Supervisor(parsing: words).run() }
case Confinement.name: Program(name: "grader").run { words, _ in try Confinement(parsing: words).run() }
default:
  Program(name: "lab", help: help).run { words, terminal in
    let context = try Context.current(terminal)
    let rest = words.dropFirst()
    switch words.first {
    case MergeCommand.name: try MergeCommand(parsing: rest).run(in: context)
    case CompareCommand.name: try CompareCommand(parsing: rest).run(in: context)
    case SimilarCommand.name: try SimilarCommand(parsing: rest).run(in: context)
    case SetupCommand.name: try SetupCommand(parsing: rest).run(in: context)
    default:
      return ExitCode(isGood: try GradeCommand(options: GradeOptions(parsing: words), context: context).run())
    }
    return ExitCode(isGood: true)
  }
}
