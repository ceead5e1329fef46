import Console
import Foundation

/// A child process that runs to completion. If it is interrupted, its descendants are terminated too.
package struct ChildProcess {
  /// The destination of the child's output.
  package enum Output: Equatable {
    /// Standard output and standard error go to one file.
    case file(URL)
    /// Standard output goes to a file, and standard error is discarded.
    case stdoutFile(URL)
    /// The child inherits standard output and standard error.
    case inherited
    /// The child shares the terminal, including its input. Ctrl-C reaches both processes.
    case terminal
    /// Like `terminal`, but standard error is discarded.
    case terminalWithoutStderr

    /// Whether the child shares standard input.
    fileprivate var isTerminal: Bool { self == .terminal || self == .terminalWithoutStderr }
  }

  /// The child's termination status.
  package enum ExitStatus: Equatable {
    case exited(Int32)
    case signalled(Int32)
  }

  let program: URL
  let arguments: [String]
  let environment: [String: String]
  let output: Output

  package init(
    program: URL, arguments: [String], environment: [String: String] = ProcessInfo.processInfo.environment,
    output: Output
  ) {
    self.program = program
    self.arguments = arguments
    self.environment = environment
    self.output = output
  }

  /// Runs the child, and polls `shouldContinue` to decide whether to terminate it. If the user interrupts the command,
  /// the child and its descendants are terminated first.
  ///
  /// - Throws: `Interrupted`, if the user interrupts; a `CommandError`, if it cannot be started.
  package func run(
    while shouldContinue: (pid_t) -> Bool = { _ in true },
    terminatingWith terminate: (pid_t) -> ExitStatus = ProcessTree.terminate
  ) throws -> ExitStatus {
    let interrupts = Interrupts.block()
    defer { interrupts.unblock() }
    let process = try spawn(unblocking: interrupts)
    var milliseconds: UInt32 = 1
    while true {
      if let exitStatus = Self.exitStatus(of: process) { return exitStatus }
      if Interrupts.arePending {
        _ = terminate(process)
        throw Interrupted()
      }
      if !Platform.withAutoreleasePool({ shouldContinue(process) }) { return terminate(process) }
      // Checking for the child's exit is much cheaper than `shouldContinue`, so it happens more often.
      for _ in 1...4 {
        usleep(milliseconds * 250)
        if let exitStatus = Self.exitStatus(of: process) { return exitStatus }
      }
      milliseconds = min(milliseconds * 2, 40)
    }
  }

  /// Runs a program and returns its standard output; nil if it fails.
  package static func output(of program: URL, _ arguments: [String]) throws -> String? {
    let (exitStatus, output) = try result(of: program, arguments)
    return exitStatus == .exited(0) ? output : nil
  }

  /// Runs a program, and returns its termination status and its standard output.
  static func result(of program: URL, _ arguments: [String]) throws -> (exitStatus: ExitStatus, output: String) {
    let file = FileManager.default.temporaryDirectory.appending(path: "output-\(UUID().uuidString).txt")
    defer { try? FileManager.default.removeItem(at: file) }
    let exitStatus = try ChildProcess(program: program, arguments: arguments, output: .stdoutFile(file)).run()
    // Foundation's functions that read a whole file leak a buffer if it is empty.
    let handle = try FileHandle(forReadingFrom: file)
    defer { try? handle.close() }
    return (exitStatus, String(decoding: try handle.readToEnd() ?? Data(), as: UTF8.self).withLineFeeds)
  }

  /// The termination status of a process; nil while it is running.
  package static func exitStatus(of process: pid_t) -> ExitStatus? {
    var status: Int32 = 0
    let result = waitpid(process, &status, WNOHANG)
    if result == 0 || (result < 0 && errno == EINTR) { return nil }
    guard result == process else { return .exited(CommandError.Kind.environment.rawValue) }
    let signal = status & 0x7f
    return signal == 0 ? .exited((status >> 8) & 0xff) : .signalled(signal)
  }
}

// MARK: Spawning

extension ChildProcess {
  private func spawn(unblocking interrupts: Interrupts) throws -> pid_t {
    var actions = fileActions()
    defer { posix_spawn_file_actions_destroy(&actions) }
    var attributes = attributes(unblocking: interrupts)
    defer { posix_spawnattr_destroy(&attributes) }
    var process: pid_t = 0
    let result = withCStrings([program.path] + arguments) { arguments in
      withCStrings(environment.map { "\($0)=\($1)" }) { environment in
        posix_spawn(&process, program.path, &actions, &attributes, arguments, environment)
      }
    }
    guard result == 0 else {
      throw CommandError.environment("cannot run \(program.lastPathComponent): \(String(cString: strerror(result)))")
    }
    return process
  }

  private func fileActions() -> SpawnActions {
    var actions = Platform.emptySpawnActions()
    posix_spawn_file_actions_init(&actions)
    let create = O_WRONLY | O_CREAT | O_TRUNC | O_APPEND
    if !output.isTerminal { posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0) }
    switch output {
    case .file(let file):
      posix_spawn_file_actions_addopen(&actions, 1, file.path, create, 0o644)
      posix_spawn_file_actions_adddup2(&actions, 1, 2)
    case .stdoutFile(let file):
      posix_spawn_file_actions_addopen(&actions, 1, file.path, create, 0o644)
      posix_spawn_file_actions_addopen(&actions, 2, "/dev/null", O_WRONLY, 0)
    case .terminalWithoutStderr: posix_spawn_file_actions_addopen(&actions, 2, "/dev/null", O_WRONLY, 0)
    case .inherited, .terminal: break
    }
    return actions
  }

  private func attributes(unblocking interrupts: Interrupts) -> SpawnAttributes {
    var attributes = Platform.emptySpawnAttributes()
    posix_spawnattr_init(&attributes)
    // The child does not inherit the signals that this thread blocks, unless it shares the terminal.
    var mask = sigset_t()
    sigemptyset(&mask)
    if output.isTerminal { mask = interrupts.previousMask }
    posix_spawnattr_setsigmask(&attributes, &mask)
    // Restore the default action for SIGPIPE, which the parent ignores.
    var defaults = sigset_t()
    sigemptyset(&defaults)
    sigaddset(&defaults, SIGPIPE)
    posix_spawnattr_setsigdefault(&attributes, &defaults)
    // Only the foreground process group may use the terminal.
    let group = output.isTerminal ? 0 : POSIX_SPAWN_SETPGROUP
    posix_spawnattr_setflags(&attributes, Int16(group | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF))
    return attributes
  }
}

/// Calls `body` with the strings as a null-terminated array of C strings.
package func withCStrings<Result>(
  _ strings: [String], _ body: ([UnsafeMutablePointer<CChar>?]) -> Result
) -> Result {
  let copies = strings.map { strdup($0) }
  defer { copies.forEach { free($0) } }
  return body(copies + [nil])
}
