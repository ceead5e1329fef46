// The grader program implements `lab grade`, which turns a class's submissions into grades and reports.
//
// `SubmissionList` finds the submissions, and `Batch` grades them in parallel. `SubmissionGrader` passes each lab to a
// `LabTester`, which builds it and runs the judge, a trusted process that starts the submitted servers in a sandbox.
// `GradeReports` stores each `SubmissionGrade`, and `Gradebook` combines the grades with the roster.
//
// The first two subcommands below are internal. The grader uses them to run a submission's code under a supervisor,
// inside the sandbox. Start with Grading/GradeCommand.swift.

import Console
import Course

private let help = Lesson.expanding(String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed)

switch CommandLine.arguments.dropFirst().first {
case Supervisor.name: Program(name: "grader").run { commandLine, _ in try Supervisor(parsing: commandLine).run() }
case Confinement.name: Program(name: "grader").run { commandLine, _ in try Confinement(parsing: commandLine).run() }
default:
  Program(name: "lab", help: help).run { commandLine, terminal in
    let context = try Context.current(terminal)
    let rest = commandLine.dropFirst()
    switch commandLine.first {
    case MergeCommand.name: try MergeCommand(parsing: rest).run(in: context)
    case CompareCommand.name: try CompareCommand(parsing: rest).run(in: context)
    case SimilarCommand.name: try SimilarCommand(parsing: rest).run(in: context)
    case SetupCommand.name: try SetupCommand(parsing: rest).run(in: context)
    default:
      return ExitCode(isSuccess: try GradeCommand(options: GradeOptions(parsing: commandLine), context: context).run())
    }
    return ExitCode(isSuccess: true)
  }
}
