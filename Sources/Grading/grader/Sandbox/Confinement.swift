import Console
import Course
import Foundation

/// Restricts this process, and then replaces it with an untrusted program. The program and its descendants inherit the
/// restrictions and cannot lift them.
///
///     grader confine --write FOLDER … -- PROGRAM …
///
/// The command line is trusted. The environment and the open file descriptors pass to the program unchanged, so the
/// caller must not leak anything through them. Only the rlimits apply on macOS.
struct Confinement {
  static let name = "confine"

  let policy: SandboxPolicy
  /// The program's absolute path, and its arguments.
  let command: [String]

  init(parsing commandLine: [String]) throws {
    let parts = commandLine.dropFirst().split(separator: "--", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2, !parts[1].isEmpty else { throw CommandError.usage("confine needs a program after --") }
    policy = try SandboxPolicy(parts[0])
    command = Array(parts[1])
  }

  /// Does not return unless it throws.
  func run() throws -> Never {
    // Core dumps and oversized files would fill the disk. The CPU limit stops a runaway process even if nothing is
    // monitoring it. These limits apply per file and per process, not to the sandbox as a whole.
    ResourceLimit.set(.coreDumpSize, to: 0)
    ResourceLimit.set(.fileSize, to: UInt(policy.fileMebibytes) << 20)
    ResourceLimit.set(.cpuTime, to: UInt(policy.cpuSeconds))
    try enterSandbox()
    let error = withCStrings(command) { execv(command[0], $0) == 0 ? 0 : errno }
    if error == EACCES, let problem = FolderAccess.accessError(onPath: URL(filePath: command[0])) { throw problem }
    throw CommandError.environment("cannot run \(command[0]): \(String(cString: strerror(error)))")
  }

  /// Drops privileges, and applies Landlock and seccomp. A mechanism that the kernel lacks is skipped, which
  /// `Isolation` records. One that is available but fails is an error, so the program never runs with less than was
  /// recorded.
  private func enterSandbox() throws {
    #if os(Linux)
      guard Kernel.dropPrivileges() else { throw CommandError.environment("the process cannot drop its privileges") }
      let hasLandlock = Landlock.version > 0
      if hasLandlock { try Landlock.enter(policy) }
      // The filter cannot tell one path from another, so it only replaces Landlock for a process that writes nothing.
      let isReadOnly = !hasLandlock && policy.writable.isEmpty
      guard !SystemCallFilter.isAvailable || SystemCallFilter.install(forbiddingWrites: isReadOnly) else {
        throw CommandError.environment("cannot install the seccomp filter")
      }
    #endif
  }
}
