import Console
import Course
import Foundation

/// The reason why code could not be built.
package enum BuildFailure: Error, Equatable {
  /// The compiler or the linker reported these errors.
  case errors(String)
  /// The build exceeded a resource limit, which the text describes.
  case limit(String)
}

/// Runs the compiler and the linker. For untrusted code, it enforces limits that all steps of one build share.
package struct CompilerRunner: Sendable {
  /// The folder that receives the compiler's output and temporary files. Its path is removed from messages.
  private let folder: Folder
  /// Another folder whose path is removed from messages.
  private let sources: URL
  private let limits: Limits?
  private var clock = ActivityClock()

  package init(in folder: Folder, sources: URL, limits: Limits? = nil) {
    self.folder = folder
    self.sources = sources
    self.limits = limits
  }

  private var log: URL { folder.url("compiler.txt") }

  /// Runs a command. A failure that no source location explains is tried three times, because the compiler driver
  /// occasionally fails on a busy machine.
  ///
  /// - Throws: a `BuildFailure`, or a `MachineFailure`.
  package mutating func run(_ command: [String]) throws {
    let environment = ProcessInfo.processInfo.environment.merging(["TMPDIR": folder.root.path]) { $1 }
    let child = ChildProcess(
      program: URL(filePath: command[0]), arguments: Array(command.dropFirst()), environment: environment,
      output: .file(log))
    for attempt in 1... {
      var problem: (any Error)?
      let exitStatus = try child.run(while: { process in
        problem = check(process)
        return problem == nil
      })
      if let problem = problem ?? checkDiskUsage() { throw problem }
      if exitStatus == .exited(0) { return }
      if limits != nil { try MachineFailure.requireFreeSpace(at: folder.root) }
      let output = try output()
      if output.files.isEmpty, attempt < 3 { continue }
      guard case .exited = exitStatus else { throw MachineFailure.killed }
      // With `#error`, a submission can make the compiler print any text.
      if output.files.isEmpty, let fault = output.machineFailure { throw MachineFailure(fault) }
      throw BuildFailure.errors(output.summary)
    }
  }

  /// Returns the reason to terminate the compiler, if there is one.
  private mutating func check(_ process: pid_t) -> (any Error)? {
    guard let limits, clock.nextSample <= .now else { return nil }
    let statuses = ProcessTree(root: process).statuses
    clock.sample(statuses)
    if clock.stalled > MachineFailure.maxStall { return MachineFailure.stall }
    if clock.elapsed > .seconds(limits.seconds) {
      return BuildFailure.limit("the compiler did not finish within \(limits.seconds) s")
    }
    if statuses.reduce(0, { $0 + $1.residentBytes }) > limits.buildMebibytes << 20 {
      return BuildFailure.limit("the compiler used more than \(limits.buildMebibytes) MiB of memory")
    }
    if Self.size(of: log.path) > limits.buildOutputMebibytes << 20 {
      return BuildFailure.limit("the compiler wrote more than \(limits.buildOutputMebibytes) MiB of errors")
    }
    return checkDiskUsage()
  }

  private func checkDiskUsage() -> BuildFailure? {
    guard let limits else { return nil }
    let bytes = folder.entries(in: "").reduce(0) { $0 + Self.size(of: folder.url($1).path) }
    guard bytes > limits.diskMebibytes << 20 else { return nil }
    return .limit("the compiler wrote more than \(limits.diskMebibytes) MiB to disk")
  }

  private static func size(of path: String) -> Int {
    var status = stat()
    return stat(path, &status) == 0 ? Int(status.st_size) : 0
  }

  private func output() throws -> CompilerOutput {
    let file = try FileHandle(forReadingFrom: log)
    defer { try? file.close() }
    let text = String(decoding: try file.read(upToCount: 512 << 10) ?? Data(), as: UTF8.self)
    return CompilerOutput(text, of: sources.path, folder.root.path)
  }
}
