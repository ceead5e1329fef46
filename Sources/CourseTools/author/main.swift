// The author program implements the commands for instructors and course authors. `lab` builds it on demand and passes
// it the command's name and arguments. `lab help` prints the files in the Help folder.
//
// The Cutting folder generates the labs from the solutions and checks them (`lab cut`, `lab steps`). Handout generates
// and updates student repositories (`lab handout`). Zoo applies known bugs and mutations to the solutions, and checks
// that the tests catch them (`lab bugs`, `lab mutate`). Hunt implements a bug-finding exercise (`lab hunt`).
//
// Start with the switch below, which names the entry point of each command.

import Console
import Course

Program(name: "lab").run { arguments, terminal in
  let rest = arguments.dropFirst()
  let context = try Context.current(terminal)
  let isSuccess =
    switch arguments.first {
    case "cut": try CutCommand(parsing: rest).run(in: context)
    case "steps": try StepsCommand(parsing: rest).run(in: context)
    case "handout": try HandoutCommand(parsing: rest).run(in: context)
    case "bugs" where rest.first == "cluster": try ClusterBugsCommand(parsing: rest.dropFirst()).run(in: context)
    case "bugs": try BugsRequest(parsing: rest).run(in: context)
    case "mutate": try MutateRequest(parsing: rest).run(in: context)
    case "hunt": try HuntCommand(parsing: rest).run(in: context)
    default: throw CommandError.usage("expected one of the commands cut, steps, handout, bugs, mutate or hunt")
    }
  return ExitCode(isSuccess: isSuccess)
}
