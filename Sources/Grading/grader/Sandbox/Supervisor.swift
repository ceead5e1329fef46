import Console
import Course
import Foundation

/// Runs a program, and when that ends, or when the supervisor receives a signal to end, ends every process that the
/// program has started, also one whose parent is gone. Where the system lets it, all of them together have limits.
///
///     grader supervise MEBIBYTES TASKS PROGRAM …
struct Supervisor {
  static let name = "supervise"

  /// How much memory all processes may use, and how many threads they may have together.
  let mebibytes: Int
  let tasks: Int
  /// The program, by its absolute path, and its arguments.
  let command: [String]

  init(parsing words: [String]) throws {
    guard words.count > 3, let mebibytes = Int(words[1]), let tasks = Int(words[2]) else {
      throw CommandError.usage("supervise needs two limits and a program")
    }
    (self.mebibytes, self.tasks) = (mebibytes, tasks)
    command = Array(words.dropFirst(3))
  }

  /// The words that start a command under a supervisor.
  static func words(starting command: [String], within limits: Limits) -> [String] {
    // The program with the tests needs memory, too, and a limit that it sees itself is to be met first.
    [name, "\(limits.mebibytes + 2048)", "\(limits.processes + limits.threads)"] + command
  }

  /// Returns the ending of the program: its exit code, or 128 and the number of the signal.
  func run() throws -> ExitCode {
    // The supervisor ends after everything else, so signals wait.
    _ = Interrupts.hold()
    Kernel.adoptOrphans()
    let group = ControlGroup(mebibytes: mebibytes, tasks: tasks)
    defer { group?.remove() }
    let child = Child(
      program: URL(filePath: command[0]), arguments: Array(command.dropFirst()), output: .inherited)
    let ending = Result {
      try child.run(endingWith: { _ in
        ProcessTree.endAllDescendants()
        return .signalled(SIGTERM)
      })
    }
    ProcessTree.endAllDescendants()
    switch ending {
    case .success(.exited(let code)): return ExitCode(code)
    case .success(.signalled(let signal)): return ExitCode(128 + signal)
    case .failure(is Interrupted): return ExitCode(128 + SIGTERM)
    case .failure(let problem): throw problem
    }
  }
}

extension ProcessTree {
  /// Ends every process that this one has started, and every process that those have started. Each is stopped before it
  /// is ended, so that it cannot start another meanwhile.
  static func endAllDescendants() {
    for _ in 0..<1000 {
      while waitpid(-1, nil, WNOHANG) > 0 {}
      let rest = ProcessTree(root: getpid()).members.dropFirst()
      if rest.isEmpty { return }
      rest.forEach { kill($0, SIGSTOP) }
      rest.forEach { kill($0, SIGKILL) }
      usleep(2_000)
    }
  }
}
