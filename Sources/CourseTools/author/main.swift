import Console
import Course

// The commands of those who maintain the course. `lab` builds this program and passes it the name of the command, with
// the words after it; `lab help` prints the texts in Help.
Program(name: "lab").run { words, terminal in
  let rest = words.dropFirst()
  let context = try Context.current(terminal)
  let isGood =
    switch words.first {
    case "cut": try CutCommand(parsing: rest).run(in: context)
    case "steps": try StepsCommand(parsing: rest).run(in: context)
    case "handout": try HandoutCommand(parsing: rest).run(in: context)
    case "bugs" where rest.first == "cluster": try ClusterBugsCommand(parsing: rest.dropFirst()).run(in: context)
    case "bugs": try BugsRequest(parsing: rest).run(in: context)
    case "mutate": try MutateRequest(parsing: rest).run(in: context)
    case "hunt": try HuntCommand(parsing: rest).run(in: context)
    default: throw CommandError.usage("the commands of this program are cut, steps, handout, bugs, mutate, hunt")
    }
  return ExitCode(isGood: isGood)
}
