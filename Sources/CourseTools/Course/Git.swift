import Console
import Foundation

/// Runs git commands in a checkout. A checkout that was extracted from an archive may not be a repository.
package struct Git {
  private let program: URL
  private let checkout: Checkout

  /// Nil if there is no git on the PATH.
  package init?(of checkout: Checkout) {
    guard let program = Toolchain.onPath("git") else { return nil }
    self.program = program
    self.checkout = checkout
  }

  /// The output of a git command; nil if it fails.
  package func output(of arguments: [String]) throws -> String? {
    try ChildProcess.output(of: program, ["-C", checkout.root.path] + arguments)
  }

  /// The NUL-separated fields of a git command's output; nil if it fails.
  package func fields(of arguments: [String]) throws -> [String]? {
    try output(of: arguments)?.split(separator: "\0").map(String.init)
  }

  /// The output of a git command that must succeed. Otherwise, throws an error that quotes git's message.
  package func requiredOutput(of arguments: [String]) throws -> String {
    if let text = try output(of: arguments) { return text }
    let log = FileManager.default.temporaryDirectory.appending(path: "git-\(UUID().uuidString).txt")
    defer { try? FileManager.default.removeItem(at: log) }
    _ = try ChildProcess(program: program, arguments: ["-C", checkout.root.path] + arguments, output: .file(log)).run()
    let message = ((try? String(contentsOf: log, encoding: .utf8)) ?? "").trimmed.excerpt(of: 1000)
    throw CommandError.environment("`git \(arguments[0])` failed in \(checkout.root.path):\n\(message)")
  }

  /// Whether git ignores a file or folder.
  package func ignores(_ path: String) throws -> Bool {
    try fields(of: ["check-ignore", "--quiet", path]) != nil
  }
}
