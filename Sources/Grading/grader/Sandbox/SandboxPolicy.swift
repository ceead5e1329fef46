import Console

/// What a sandbox allows. Its words are the options of the command that enters the sandbox.
struct SandboxPolicy: Equatable, Sendable {
  /// The folders that the program may write to.
  var writable: [String] = []
  /// The folders that the program may read, besides those of the system.
  var readable: [String] = []
  /// The largest size of a file.
  var fileMebibytes = 256
  /// The most processor time of a process.
  var processorSeconds = 1200

  /// The policy in words.
  var words: [String] {
    writable.flatMap { ["--write", $0] } + readable.flatMap { ["--read", $0] }
      + ["--file-mebibytes", "\(fileMebibytes)", "--processor-seconds", "\(processorSeconds)"]
  }
}

extension SandboxPolicy {
  /// The policy that words stand for.
  init(_ words: some Sequence<String>) throws {
    var words = Array(words)[...]
    while let option = words.popFirst() {
      guard let value = words.popFirst() else { throw CommandError.usage("\(option) needs a value") }
      switch option {
      case "--write": writable.append(value)
      case "--read": readable.append(value)
      case "--file-mebibytes": fileMebibytes = try Self.number(value, of: option)
      case "--processor-seconds": processorSeconds = try Self.number(value, of: option)
      default: throw CommandError.usage("a sandbox has no option \(option)")
      }
    }
  }

  private static func number(_ text: String, of option: String) throws -> Int {
    guard let number = Int(text), number > 0 else { throw CommandError.usage("\(option) takes a number from 1 on") }
    return number
  }
}
