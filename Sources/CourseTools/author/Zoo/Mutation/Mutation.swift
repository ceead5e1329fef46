import Console

/// One mechanical edit of a file: a condition negated, a statement dropped, a bound shifted.
struct Mutation: Equatable, Sendable {
  /// What kind of edit it is, in a word or two.
  let kind: String
  /// The line that it begins in, counted from 1.
  let line: Int
  /// The lines that it changes, without the white space around them, before and after.
  let before: [String]
  let after: [String]
  /// The whole file when it is made.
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

  /// The edit in words: lines that go begin with `-`, lines that come with `+`.
  var edit: String { (before.map { "- \($0)" } + after.map { "+ \($0)" }).joined(separator: "\n") }
}
