import Foundation

/// What git knows of a checkout. A course that was unpacked from an archive is no repository.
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

  /// The parts of its output, each of which a null byte ends; nil if it fails.
  package func answer(to question: [String]) throws -> [String]? {
    try text(answering: question)?.split(separator: "\0").map(String.init)
  }

  /// The files that git keeps, relative to the checkout; nil if it keeps none here.
  package func keptFiles() throws -> Set<String>? {
    let files = try answer(to: ["ls-files", "-z"]) ?? []
    return files.isEmpty ? nil : Set(files)
  }

  /// Whether git leaves a file or folder alone.
  package func ignores(_ path: String) throws -> Bool {
    try answer(to: ["check-ignore", "--quiet", path]) != nil
  }
}
