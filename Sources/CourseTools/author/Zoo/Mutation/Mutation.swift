import Console

/// One small edit to a file, such as a negated condition, a deleted statement or a shifted bound.
struct Mutation: Equatable, Sendable {
  /// One of `Mutator.kinds`.
  let kind: String
  /// The 1-based line on which the edit starts.
  let line: Int
  /// The affected lines before and after the edit, without surrounding white space.
  let before: [String]
  let after: [String]
  /// The whole file with the edit applied.
  let text: String

  /// The file with this range replaced.
  init(_ kind: String, in code: String, replacing range: Range<String.Index>, with replacement: String) {
    self.kind = kind
    text = code[..<range.lowerBound] + replacement + code[range.upperBound...]
    let start = code[..<range.lowerBound].lastIndex(of: "\n").map { code.index(after: $0) } ?? code.startIndex
    let end = code[range.upperBound...].firstIndex(of: "\n") ?? code.endIndex
    line = code[..<start].count { $0 == "\n" } + 1
    before = Self.lines(of: String(code[start..<end]))
    after = Self.lines(of: code[start..<range.lowerBound] + replacement + code[range.upperBound..<end])
  }

  private static func lines(of text: String) -> [String] { text.lines.map { $0.trimmed }.filter { !$0.isEmpty } }

  /// The edit in diff format.
  var edit: String { (before.map { "- \($0)" } + after.map { "+ \($0)" }).joined(separator: "\n") }
}
