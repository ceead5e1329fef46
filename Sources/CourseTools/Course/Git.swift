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
  package func text(answering question: [String]) throws -> String? {
    try Child.output(of: program, ["-C", checkout.root.path] + question)
  }

  /// The NUL-separated fields of a git command's output; nil if it fails.
  package func answer(to question: [String]) throws -> [String]? {
    try text(answering: question)?.split(separator: "\0").map(String.init)
  }

  /// The tracked files, relative to the checkout; nil if there are none.
  package func keptFiles() throws -> Set<String>? {
    let files = try answer(to: ["ls-files", "-z"]) ?? []
    return files.isEmpty ? nil : Set(files)
  }

  /// Whether git ignores a file or folder.
  package func ignores(_ path: String) throws -> Bool {
    try answer(to: ["check-ignore", "--quiet", path]) != nil
  }
}
