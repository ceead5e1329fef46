import Console

/// The permissions and limits of a sandbox, which are passed to `grader confine` as options. The grader chooses them,
/// so they are trusted. The lists of paths are enforced only where Landlock is available.
struct SandboxPolicy: Equatable, Sendable {
  /// The folders to which the program has full access. Without Landlock, seccomp denies all writes if this list is
  /// empty, and none otherwise.
  var writable: [String] = []
  /// The files and folders that the program may read and execute, in addition to the system folders.
  var readable: [String] = []
  /// The maximum size of each file that the program writes (`RLIMIT_FSIZE`). It does not limit the number of files.
  var fileMebibytes = 256
  /// The maximum CPU time of each process (`RLIMIT_CPU`). Time spent sleeping or blocked does not count.
  var cpuSeconds = 1200

  /// The policy as command-line options.
  var arguments: [String] {
    writable.flatMap { ["--write", $0] } + readable.flatMap { ["--read", $0] }
      + ["--file-mebibytes", "\(fileMebibytes)", "--processor-seconds", "\(cpuSeconds)"]
  }
}

extension SandboxPolicy {
  /// Parses a policy from command-line options.
  init(_ arguments: some Sequence<String>) throws {
    var arguments = Array(arguments)[...]
    while let option = arguments.popFirst() {
      guard let value = arguments.popFirst() else { throw CommandError.usage("\(option) needs a value") }
      switch option {
      case "--write": writable.append(value)
      case "--read": readable.append(value)
      case "--file-mebibytes": fileMebibytes = try Self.number(value, of: option)
      case "--processor-seconds": cpuSeconds = try Self.number(value, of: option)
      default: throw CommandError.usage("unknown sandbox option \(option)")
      }
    }
  }

  private static func number(_ text: String, of option: String) throws -> Int {
    guard let number = Int(text), number > 0 else { throw CommandError.usage("\(option) requires a positive integer") }
    return number
  }
}
