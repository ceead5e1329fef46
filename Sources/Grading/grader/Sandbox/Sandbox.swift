import Console
import Course
import Foundation

/// The environment of one test process for a submission: a folder for its results, resource limits, and a supervisor
/// that kills any leftover processes. There are two arrangements:
///
///     judged tests:     Supervisor → judge → Confinement → submitted servers
///     component tests:  Supervisor → Confinement → tests linked with the submitted code
///
/// The judge is trusted, so it is supervised but not confined. It writes the results, and starts each server process
/// confined and without write access. Component tests share a process with the submitted code, which can therefore
/// write to the folder and forge their results.
///
/// Submitted code runs as the grader's user, without separate namespaces, so its confinement depends on the mechanisms
/// that `Isolation` lists. The compiler does not run in this sandbox.
struct Sandbox: TestSandbox {
  let folder: URL
  let output: URL
  let limits: Limits
  /// The program that hosts the submission's servers; nil if the tests are linked with the submission.
  private let servers: URL?
  private let toolchain: Toolchain

  /// Creates a sandbox in the folder that contains all sandboxes and the tests' output.
  init(in parent: URL, servers: URL?, limits: Limits) throws {
    folder = parent.appending(path: "sandbox-\(UUID().uuidString)")
    output = parent.appending(path: "tests.txt")
    self.limits = limits
    self.servers = servers
    toolchain = try Toolchain.find()
    try FolderAccess.require(toReach: servers ?? parent)
    do {
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    } catch {
      throw CommandError.environment("cannot create the folder \(folder.path): \(error.localizedDescription)")
    }
  }

  /// The command that the judge runs to start a server process. It can read only its executable and libraries.
  func serverCommand() throws -> [String]? {
    try servers.map { [try Self.currentExecutable.path] + confined([$0.path], by: policy(writing: [], reading: [$0])) }
  }

  /// Returns the supervisor process that runs the tests. They are confined only if they contain submitted code.
  func child(running tests: [String], with launcher: SuiteBuild.Launcher, _ variables: [String: String]) throws
    -> ChildProcess
  {
    let grader = try Self.currentExecutable.path
    let command = [launcher.program.path] + launcher.arguments + tests
    let environment = environment(variables).merging(launcher.environment) { $1 }
    guard servers != nil else {
      // Tests run on Dispatch, which traps if it cannot read its threads' status in /proc. Server processes may not
      // read /proc because it reveals the seeds, but this process already knows them.
      let readable = [launcher.program, URL(filePath: "/proc")]
      let policy = policy(writing: [folder], reading: readable)
      return ChildProcess(
        program: URL(filePath: grader),
        arguments: Supervisor.arguments(starting: [grader] + confined(command, by: policy), within: limits),
        environment: environment, output: .file(output))
    }
    return ChildProcess(
      program: URL(filePath: grader), arguments: Supervisor.arguments(starting: command, within: limits),
      environment: environment, output: .file(output))
  }

  /// The arguments that make this program enter a sandbox and execute a command.
  private func confined(_ command: [String], by policy: SandboxPolicy) -> [String] {
    [Confinement.name] + policy.arguments + ["--"] + command
  }

  private func policy(writing writable: [URL], reading readable: [URL]) -> SandboxPolicy {
    SandboxPolicy(
      writable: writable.map(\.path), readable: (readable + [toolchain.libraries]).map(\.path), fileMebibytes: 256,
      cpuSeconds: limits.seconds * 4)
  }

  func terminate(_ process: pid_t) -> ChildProcess.ExitStatus { ProcessTree.terminateGracefully(process, within: 3) }

  func remove() throws { try FolderTree(folder).remove() }

  /// The tests' environment. Only allowlisted variables are passed on, so that credentials elsewhere in the grader's
  /// environment do not reach submitted code.
  private func environment(_ variables: [String: String]) -> [String: String] {
    var environment = variables.filter { name, _ in
      name.hasPrefix("RAFTLABS_") || name.hasPrefix("SWIFT_") || ["PATH", "LD_LIBRARY_PATH", "LANG"].contains(name)
    }
    environment["HOME"] = folder.path
    environment["TMPDIR"] = folder.path
    return environment
  }

  /// The path of the running program.
  static var currentExecutable: URL {
    get throws {
      guard let program = Bundle.main.executableURL?.resolvingSymlinksInPath() else {
        throw CommandError.environment("cannot determine the path of the grader's executable")
      }
      return program
    }
  }
}
