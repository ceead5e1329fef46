import Console
import Course
import Foundation

/// The reason why a submission could not be built.
enum BuildFailure: Error, Equatable {
  /// The compiler or the linker reported these errors.
  case errors(String)
  /// The build exceeded a resource limit, which the text describes.
  case limit(String)
}

/// Runs the compiler on untrusted code, within limits that all steps of one build share.
struct CompilerRunner {
  /// The folder with the submitted files. It also receives the compiler's output and temporary files.
  let folder: URL
  /// The course, whose path is removed from messages.
  let package: URL
  let limits: Limits
  private var clock = ActivityClock()

  init(in folder: URL, package: URL, limits: Limits) {
    (self.folder, self.package, self.limits) = (folder, package, limits)
  }

  private var log: URL { folder.appending(path: "compiler.txt") }

  /// Runs a command that writes `product`. A failure that no source location explains is tried three times, because
  /// the compiler driver occasionally fails on a busy machine.
  ///
  /// - Throws: a `BuildFailure`, or a `MachineFailure`.
  mutating func run(_ command: [String], writing product: URL) throws {
    let environment = ProcessInfo.processInfo.environment.merging(["TMPDIR": folder.path]) { $1 }
    let child = ChildProcess(
      program: URL(filePath: command[0]), arguments: command.dropFirst() + ["-o", product.path],
      environment: environment, output: .file(log))
    for attempt in 1... {
      var problem: (any Error)?
      let exitStatus = try child.run(while: { process in
        problem = check(process)
        return problem == nil
      })
      if let problem { throw problem }
      if exceedsDiskLimit { throw diskLimitFailure }
      if exitStatus == .exited(0) { return }
      try MachineFailure.requireFreeSpace(at: folder)
      let output = try output()
      if output.files.isEmpty, attempt < 3 { continue }
      guard case .exited = exitStatus else { throw MachineFailure.killed }
      // With `#error`, a submission can make the compiler print any text.
      if output.files.isEmpty, let fault = output.machineFailure { throw MachineFailure(fault) }
      throw BuildFailure.errors(output.summary)
    }
  }

  private var diskLimitFailure: BuildFailure {
    .limit("the compiler wrote more than \(limits.diskMebibytes) MiB to disk")
  }

  /// Returns the reason to terminate the compiler, if there is one.
  private mutating func check(_ process: pid_t) -> (any Error)? {
    guard clock.nextSample <= .now else { return nil }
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
    return exceedsDiskLimit ? diskLimitFailure : nil
  }

  private var exceedsDiskLimit: Bool {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
    return names.reduce(0) { $0 + Self.size(of: "\(folder.path)/\($1)") } > limits.diskMebibytes << 20
  }

  private static func size(of path: String) -> Int {
    var status = stat()
    return stat(path, &status) == 0 ? Int(status.st_size) : 0
  }

  private func output() throws -> CompilerOutput {
    let file = try FileHandle(forReadingFrom: log)
    defer { try? file.close() }
    let text = String(decoding: try file.read(upToCount: 512 << 10) ?? Data(), as: UTF8.self)
    return CompilerOutput(text, of: package.path, folder.path)
  }
}
