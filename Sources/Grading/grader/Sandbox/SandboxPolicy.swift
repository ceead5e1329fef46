import Console

/// The permissions and limits of a sandbox, which are passed to `grader confine` as options.
struct SandboxPolicy: Equatable, Sendable {
  /// The folders that the program may write to.
  var writable: [String] = []
  /// The folders that the program may read, in addition to the system's.
  var readable: [String] = []
  /// The maximum size of a file.
  var fileMebibytes = 256
  /// The maximum CPU time of a process.
  var processorSeconds = 1200

  /// The policy as command-line options.
  var words: [String] {
    writable.flatMap { ["--write", $0] } + readable.flatMap { ["--read", $0] }
      + ["--file-mebibytes", "\(fileMebibytes)", "--processor-seconds", "\(processorSeconds)"]
  }
}

extension SandboxPolicy {
  /// Parses a policy from command-line options.
  init(_ words: some Sequence<String>) throws {
    var words = Array(words)[...]
    while let option = words.popFirst() {
      guard let value = words.popFirst() else { throw CommandError.usage("\(option) needs a value") }
      switch option {
      case "--write": writable.append(value)
      case "--read": readable.append(value)
      case "--file-mebibytes": fileMebibytes = try Self.number(value, of: option)
      case "--processor-seconds": processorSeconds = try Self.number(value, of: option)
      default: throw CommandError.usage("unknown sandbox option \(option)")
      }
    }
  }

  private static func number(_ text: String, of option: String) throws -> Int {
    guard let number = Int(text), number > 0 else { throw CommandError.usage("\(option) requires a positive integer") }
    return number
  }
}
