import Console

/// A warning about a line of the student's code.
package struct CompilerWarning: Codable, Hashable, Sendable {
  /// The file, relative to the package.
  package let path: String
  package let line: Int
  let message: String

  package var text: String { "\(path):\(line): warning: \(message)" }

  /// Whether it only suggests `let` for a `var`, which seldom explains a failure.
  package var isAboutLet: Bool { message.containsBytes("was never mutated") }
}

extension CompilerWarning {
  /// Parses a line of the compiler's output, without the name of the diagnostic group. Nil if it is not a warning.
  init?(parsing text: Substring) {
    guard text.containsBytes(": warning: "),
      let match = text.wholeMatch(of: /(\S[^:]*):(\d+):\d+: warning: (.+?)(?: \[#.*\])?/), let line = Int(match.2)
    else { return nil }
    self.init(path: String(match.1), line: line, message: String(match.3))
  }
}
