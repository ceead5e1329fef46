import Console

/// Some lines of a declaration that a note quotes.
///
/// The note has a copy of the lines, so that it can be read without the site. That copy only selects them: a page shows
/// what the source has. Comments and blank lines are left out, and `// …` stands for any other lines.
struct Excerpt {
  private static let gap = "// …"

  let passage: AnnotatedFile.Passage
  /// The runs of consecutive lines, as offsets into the passage's code.
  private let runs: [[Int]]

  /// Selects a whole passage.
  init(of passage: AnnotatedFile.Passage) {
    self.passage = passage
    runs = [Array(passage.code.indices)]
  }

  /// Returns nil unless the passage has the quoted lines, in that order.
  init?(of passage: AnnotatedFile.Passage, quoting quote: [String]) {
    func isCode(_ line: String) -> Bool { !line.isEmpty && !line.hasPrefix("//") }
    let lines = passage.code.map(\.trimmed)
    var rest = lines.indices.filter { isCode(lines[$0]) }
    var runs: [[Int]] = []
    for run in quote.map(\.trimmed).filter({ isCode($0) || $0 == Self.gap }).split(separator: Self.gap) {
      guard let range = rest.map({ lines[$0] }).firstRange(of: run) else { return nil }
      runs.append(Array(rest[range]))
      rest.removeFirst(range.upperBound)
    }
    guard !runs.isEmpty else { return nil }
    self.passage = passage
    self.runs = runs
  }

  /// The hole in which the excerpt begins, if any.
  var hole: AnnotatedFile.Hole? { passage.holes.first { $0.lines.contains(runs[0][0]) } }

  /// The number of the first line in its file, which also has the hole markers.
  var line: Int {
    let markers = passage.holes.flatMap { [$0.lines.lowerBound, $0.lines.upperBound] }
    return passage.line + runs[0][0] + markers.count { $0 <= runs[0][0] }
  }

  /// The lines, without their common indentation.
  var code: String {
    var lines: [String] = []
    for run in runs {
      let indentations = [lines.last ?? "", passage.code[run[0]]].map(\.indentation.count)
      if !lines.isEmpty { lines.append(String(repeating: " ", count: indentations.max() ?? 0) + Self.gap) }
      lines += run.map { passage.code[$0] }
    }
    let margin = lines.filter { !$0.isEmpty }.map(\.indentation.count).min() ?? 0
    return lines.map { $0.dropFirst(margin) }.joined(separator: "\n")
  }
}
