import Console
import Course
import Foundation

/// A place for one round of the tests of a submission: a folder for their records, limits, and a supervisor that ends
/// every process that is left of them.
///
/// The judge runs outside of the sandbox, and each process of servers that it starts inside. These can write nowhere.
/// Tests that call the submission's functions run inside with them, and can write to the folder.
struct Sandbox: TestSandbox {
  let folder: URL
  let output: URL
  let limits: Limits
  /// The program that holds the submission's servers; nil if the tests and the submission are one program.
  private let servers: URL?

  private static let prefix = "sandbox-"

  /// A new sandbox, in a folder that holds all of them and what the tests print.
  init(in place: URL, servers: URL?, limits: Limits) throws {
    folder = place.appending(path: "\(Self.prefix)\(UUID().uuidString)")
    output = place.appending(path: "tests.txt")
    (self.limits, self.servers) = (limits, servers)
    do {
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    } catch {
      throw CommandError.environment("cannot make the folder \(folder.path): \(error.localizedDescription)")
    }
  }

  func serverCommand() throws -> [String]? {
    try servers.map { [try Self.ownProgram.path] + confined([$0.path], by: policy(writing: [], reading: [$0])) }
  }

  /// The supervisor, which starts the tests.
  func child(running tests: [String], of build: SuiteBuild, _ variables: [String: String]) throws -> Child {
    let grader = try Self.ownProgram.path
    let program = build.testProgram
    let command =
      (program.map { [$0.path, "--testing-library", "swift-testing"] }
        ?? [build.toolchain.swift.path, "test", "--skip-build"] + build.options) + tests
    let environment = environment(variables)
    guard servers != nil else {
      // Tests run on Dispatch, which traps if it cannot read how its threads are, each in a folder of its own in /proc.
      // That folder is hidden from servers for the sake of the seeds, and this process is told them.
      let readable = program.map { [$0.deletingLastPathComponent(), URL(filePath: "/proc")] } ?? []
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

  /// The arguments by which this program enters a sandbox and becomes another one.
  private func confined(_ command: [String], by policy: SandboxPolicy) -> [String] {
    [Confinement.name] + policy.words + ["--"] + command
  }

  private func policy(writing writable: [URL], reading readable: [URL]) -> SandboxPolicy {
    SandboxPolicy(
      writable: writable.map(\.path), readable: readable.map(\.path), fileMebibytes: 256,
      processorSeconds: limits.seconds * 4)
  }

  func end(_ process: pid_t) -> Child.Ending { ProcessTree.ask(process, within: 3) }

  /// The environment of the tests. They inherit nothing of the grader's own environment.
  private func environment(_ variables: [String: String]) -> [String: String] {
    var environment = variables.filter { name, _ in
      name.hasPrefix("RAFTLABS_") || name.hasPrefix("SWIFT_") || ["PATH", "LD_LIBRARY_PATH", "LANG"].contains(name)
    }
    environment["HOME"] = folder.path
    environment["TMPDIR"] = folder.path
    return environment
  }

  /// The program that runs now.
  static var ownProgram: URL {
    get throws {
      guard let program = Bundle.main.executableURL?.resolvingSymlinksInPath() else {
        throw CommandError.environment("the path of this program is unknown")
      }
      return program
    }
  }
}

// MARK: Removing it

extension Sandbox {
  func remove() throws { try FolderTree(folder).remove() }

  /// Removes the sandboxes of gradings that were interrupted.
  static func sweep(_ place: URL) throws {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: place.path)) ?? []
    for name in names where name.hasPrefix(prefix) { try FolderTree(place.appending(path: name)).remove() }
  }
}
