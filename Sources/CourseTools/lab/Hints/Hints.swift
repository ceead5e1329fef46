import Console

/// The hints for one hole: a question, a pointer to the paper, and an outline of the answer.
struct Hints: Equatable {
  static let count = 3

  /// The number of the hole, as in `1.3`.
  let hole: String
  /// A short title that does not reveal the answer.
  let topic: String
  /// The hints in order, with their original line breaks. Code is indented by four spaces.
  var steps: [String] = []

  /// Formats the first `step` hints as a numbered list, 80 columns wide.
  func text(through step: Int) -> String {
    steps.prefix(step).enumerated()
      .map { index, hint in Self.screenText(hint, after: "  \(index + 1). ") }
      .joined(separator: "\n\n")
  }

  private static func screenText(_ hint: String, after number: String) -> String {
    let indentation = "".padded(to: number.count)
    let paragraphs = paragraphs(of: hint).enumerated().map { index, lines in
      isCode(lines[0])
        ? lines.map { indentation + $0 }.joined(separator: "\n")
        : lines.joined(separator: " ").wrapped(after: index == 0 ? number : indentation)
    }
    return paragraphs.joined(separator: "\n\n")
  }

  /// Splits a hint into paragraphs at blank lines and at the boundaries between prose and code.
  private static func paragraphs(of hint: String) -> [[Substring]] {
    var paragraphs: [[Substring]] = [[]]
    for line in hint.lines {
      let last = paragraphs[paragraphs.count - 1].last
      if line.isEmpty || last.map({ isCode($0) != isCode(line) }) ?? false { paragraphs.append([]) }
      if !line.isEmpty { paragraphs[paragraphs.count - 1].append(line) }
    }
    return paragraphs.filter { !$0.isEmpty }
  }

  private static func isCode(_ line: Substring) -> Bool { line.hasPrefix("    ") }
}
