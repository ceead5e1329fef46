import Console
import Course
import Foundation

extension SuiteBuild {
  /// What became of a build with limits.
  enum Ending {
    case built
    case failed(CompilerOutput)
    /// It was stopped, for this reason.
    case stopped(String)
  }

  /// Builds code that is not trusted, within limits. It may import only what its target depends on. What the compiler
  /// leaves behind besides the build goes to a folder of this build, which is removed.
  func build(within limits: Limits, until deadline: ContinuousClock.Instant) throws -> Ending {
    let temporary = scratch.appending(path: "temporary")
    try? FileManager.default.createDirectory(at: temporary, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: temporary) }
    var reason: String?
    func mayGoOn(_ process: pid_t) -> Bool {
      if deadline <= .now { reason = "the compiler was not done in \(limits.seconds) s" }
      if ProcessTree(root: process).memory > limits.buildMebibytes << 20 {
        reason = "the compiler used more than \(limits.buildMebibytes) MiB of memory"
      }
      if size(of: folder.log) > limits.buildOutputMebibytes << 20 {
        reason = "the compiler wrote more than \(limits.buildOutputMebibytes) MiB of errors"
      }
      if objectFiles.reduce(0, { $0 + size(of: $1) }) > limits.diskMebibytes << 20 {
        reason = "the compiler wrote more than \(limits.diskMebibytes) MiB to the disk"
      }
      return reason == nil
    }
    func build(_ extent: Extent) throws -> CompilerOutput? {
      try self.build(
        extent, ["--explicit-target-dependency-import-check", "error"], ["TMPDIR": temporary.path], on: .silent,
        while: mayGoOn)
    }
    func linkerRefusal() throws -> CompilerOutput? {
      try LinkerCheck(objectFiles: objectFiles).refusal().map { CompilerOutput($0, of: package.path) }
    }
    let output = try build(.lesson) ?? linkerRefusal() ?? build(.all)
    if reason == nil, output?.saysToolWasKilled == true { reason = "the system killed the compiler; is memory short?" }
    return reason.map { .stopped($0) } ?? output.map { .failed($0) } ?? .built
  }

  private func size(of file: URL) -> Int {
    (try? FileManager.default.attributesOfItem(atPath: file.path)[.size] as? Int) ?? 0
  }
}
