import Console
import Course
import Foundation

/// Runs a program, and kills all of its descendants when it exits or the supervisor is interrupted, so that submitted
/// code does not outlive its test process. On Linux this includes orphans. If a `ControlGroup` is available, the
/// supervisor and its descendants share one limit on memory and tasks.
///
///     grader supervise MEBIBYTES TASKS PROGRAM …
///
/// The supervisor is trusted, and neither confines the program nor limits its running time. It depends on `Confinement`
/// to keep submitted code from signaling it, and on `TestProcessMonitor` for deadlines and polled limits.
struct Supervisor {
  static let name = "supervise"

  /// The cgroup's limits on the memory and the threads of all processes together.
  let mebibytes: Int
  let tasks: Int
  /// The program's absolute path, and its arguments.
  let command: [String]

  init(parsing arguments: [String]) throws {
    guard arguments.count > 3, let mebibytes = Int(arguments[1]), let tasks = Int(arguments[2]) else {
      throw CommandError.usage("supervise needs two limits and a program")
    }
    self.mebibytes = mebibytes
    self.tasks = tasks
    command = Array(arguments.dropFirst(3))
  }

  /// The grader's arguments for running a command under a supervisor.
  static func arguments(starting command: [String], within limits: Limits) -> [String] {
    // The margin leaves memory for the test process, and lets the polled limits trigger first. They report which limit
    // was exceeded, whereas the kernel's OOM killer only kills a process.
    [name, "\(limits.mebibytes + 2048)", "\(limits.processes + limits.threads)"] + command
  }

  /// Runs the program, and returns its exit code, or 128 plus the number of the signal that killed it.
  func run() throws -> ExitCode {
    // Block termination signals, so that the supervisor can clean up before it exits. `ChildProcess.run` polls for
    // them.
    _ = Interrupts.block()
    Kernel.becomeSubreaper()
    let group = ControlGroup(mebibytes: mebibytes, tasks: tasks)
    defer { group?.remove() }
    let child = ChildProcess(
      program: URL(filePath: command[0]), arguments: Array(command.dropFirst()), output: .inherited)
    let result = Result {
      try child.run(terminatingWith: { _ in
        ProcessTree.killAllDescendants()
        return .signalled(SIGTERM)
      })
    }
    ProcessTree.killAllDescendants()
    switch result {
    case .success(.exited(let code)): return ExitCode(code)
    case .success(.signalled(let signal)): return ExitCode(128 + signal)
    case .failure(is Interrupted): return ExitCode(128 + SIGTERM)
    case .failure(let problem): throw problem
    }
  }
}

extension ProcessTree {
  /// Kills and reaps all descendants of this process. Each round stops them before killing them, so that they cannot
  /// fork in between, and the next round finds any that were missed. Gives up silently after 1,000 rounds.
  static func killAllDescendants() {
    for _ in 0..<1000 {
      while waitpid(-1, nil, WNOHANG) > 0 {}
      let descendants = ProcessTree(root: getpid()).members.dropFirst()
      if descendants.isEmpty { return }
      descendants.forEach { kill($0, SIGSTOP) }
      descendants.forEach { kill($0, SIGKILL) }
      usleep(2_000)
    }
  }
}
