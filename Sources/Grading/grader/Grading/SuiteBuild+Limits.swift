import Console
import Course
import Foundation

extension SuiteBuild {
  /// The result of a build with resource limits.
  enum Ending {
    case built
    case failed(CompilerOutput)
    /// The build was stopped for this reason.
    case stopped(String)
  }

  /// Builds untrusted code within resource limits. The code may import only its target's dependencies. The compiler's
  /// temporary files go to a private folder, which is removed afterwards.
  func build(within limits: Limits, until deadline: ContinuousClock.Instant) throws -> Ending {
    let temporary = scratch.appending(path: "temporary")
    try? FileManager.default.createDirectory(at: temporary, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: temporary) }
    var reason: String?
    func mayGoOn(_ process: pid_t) -> Bool {
      if deadline <= .now { reason = "the compiler did not finish within \(limits.seconds) s" }
      if ProcessTree(root: process).memory > limits.buildMebibytes << 20 {
        reason = "the compiler used more than \(limits.buildMebibytes) MiB of memory"
      }
      if size(of: folder.log) > limits.buildOutputMebibytes << 20 {
        reason = "the compiler wrote more than \(limits.buildOutputMebibytes) MiB of errors"
      }
      if objectFiles.reduce(0, { $0 + size(of: $1) }) > limits.diskMebibytes << 20 {
        reason = "the compiler wrote more than \(limits.diskMebibytes) MiB to disk"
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
    if reason == nil, output?.saysToolWasKilled == true {
      reason = "the compiler was killed, possibly for lack of memory"
    }
    return reason.map { .stopped($0) } ?? output.map { .failed($0) } ?? .built
  }

  private func size(of file: URL) -> Int {
    (try? FileManager.default.attributesOfItem(atPath: file.path)[.size] as? Int) ?? 0
  }
}
