import Console
import Course

// The commands for instructors and course authors. `lab` builds this executable and passes it the command's name and
// arguments. `lab help` prints the files in Help.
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
    default: throw CommandError.usage("expected one of the commands cut, steps, handout, bugs, mutate or hunt")
    }
  return ExitCode(isGood: isGood)
}
