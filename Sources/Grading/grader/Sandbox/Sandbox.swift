import Console
import Course
import Foundation

/// The environment of one test process for a submission: a folder for its results, resource limits, and a supervisor
/// that kills any leftover processes.
///
/// The judge runs outside the sandbox, and starts each server process inside it, without write access. Component tests
/// run inside the sandbox with the submitted code, and can write to the folder.
struct Sandbox: TestSandbox {
  let folder: URL
  let output: URL
  let limits: Limits
  /// The program that hosts the submission's servers; nil if the tests are linked with the submission.
  private let servers: URL?

  private static let prefix = "sandbox-"

  /// Creates a sandbox in the folder that contains all sandboxes and the tests' output.
  init(in place: URL, servers: URL?, limits: Limits) throws {
    folder = place.appending(path: "\(Self.prefix)\(UUID().uuidString)")
    output = place.appending(path: "tests.txt")
    (self.limits, self.servers) = (limits, servers)
    try FolderAccess.require(toReach: servers ?? place)
    do {
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    } catch {
      throw CommandError.environment("cannot create the folder \(folder.path): \(error.localizedDescription)")
    }
  }

  func serverCommand() throws -> [String]? {
    try servers.map { [try Self.ownProgram.path] + confined([$0.path], by: policy(writing: [], reading: [$0])) }
  }

  /// The supervisor, which starts the tests.
  func child(running tests: [String], of build: SuiteBuild, _ variables: [String: String]) throws -> Child {
    let grader = try Self.ownProgram.path
    let launcher = try build.launcher()
    let command = [launcher.program.path] + launcher.arguments + tests
    let environment = environment(variables).merging(launcher.environment) { $1 }
    guard servers != nil else {
      // Tests run on Dispatch, which traps if it cannot read its threads' status in /proc. Server processes may not
      // read /proc because it reveals the seeds, but this process already knows them.
      let readable = [launcher.program.deletingLastPathComponent(), URL(filePath: "/proc")]
      let policy = policy(writing: [folder], reading: readable)
      return Child(
        program: URL(filePath: grader),
        arguments: Supervisor.words(starting: [grader] + confined(command, by: policy), within: limits),
        environment: environment, output: .file(output))
    }
    return Child(
      program: URL(filePath: grader), arguments: Supervisor.words(starting: command, within: limits),
      environment: environment, output: .file(output))
  }

  /// The arguments that make this program enter a sandbox and execute a command.
  private func confined(_ command: [String], by policy: SandboxPolicy) -> [String] {
    [Confinement.name] + policy.words + ["--"] + command
  }

  private func policy(writing writable: [URL], reading readable: [URL]) -> SandboxPolicy {
    SandboxPolicy(
      writable: writable.map(\.path), readable: readable.map(\.path), fileMebibytes: 256,
      processorSeconds: limits.seconds * 4)
  }

  func end(_ process: pid_t) -> Child.Ending { ProcessTree.ask(process, within: 3) }

  /// The tests' environment. Nothing is inherited from the grader's own environment.
  private func environment(_ variables: [String: String]) -> [String: String] {
    var environment = variables.filter { name, _ in
      name.hasPrefix("RAFTLABS_") || name.hasPrefix("SWIFT_") || ["PATH", "LD_LIBRARY_PATH", "LANG"].contains(name)
    }
    environment["HOME"] = folder.path
    environment["TMPDIR"] = folder.path
    return environment
  }

  /// The path of the running program.
  static var ownProgram: URL {
    get throws {
      guard let program = Bundle.main.executableURL?.resolvingSymlinksInPath() else {
        throw CommandError.environment("cannot determine the path of the grader's executable")
      }
      return program
    }
  }
}

// MARK: Cleanup

extension Sandbox {
  func remove() throws { try FolderTree(folder).remove() }

  /// Removes the sandboxes that interrupted runs have left behind.
  static func sweep(_ place: URL) throws {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: place.path)) ?? []
    for name in names where name.hasPrefix(prefix) { try FolderTree(place.appending(path: name)).remove() }
  }
}
