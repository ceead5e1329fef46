import Console

/// The cells of a Markdown table.
struct Table {
  let head: [String]
  let rows: [[String]]

  init(lines: [String]) {
    let all = lines.map { line in
      // A vertical bar inside a cell is escaped with a backslash.
      line.dropFirst().dropLast().replacing("\\|", with: "\u{0}")
        .split(separator: "|", omittingEmptySubsequences: false).map { $0.trimmed.replacing("\u{0}", with: "|") }
    }
    head = all.first ?? []
    rows = Array(all.dropFirst(2))
  }

  /// Whether a column describes another system, which is so if a different column is about this course.
  func isForeign(column: Int) -> Bool {
    let ours = head.indices.filter { head[$0].contains("RaftLabs") || head[$0] == "This course" }
    return !ours.isEmpty && !ours.contains(column)
  }

  /// The element ID of a row that defines a term, or nil if the table's first column is not "Term".
  func id(of row: [String]) -> String? { head.first == "Term" ? "term-\(row[0].anchor)" : nil }
}
