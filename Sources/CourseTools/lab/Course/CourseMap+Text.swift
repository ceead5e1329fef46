import Console

/// The text output of the course map, which fits in 80 columns.
extension CourseMap {
  func text(on terminal: Terminal) -> String {
    let heading = terminal.styled("Raft, one layer at a time", .bold)
    let columns = row("", ["holes", "tests", "mark"])
    let table = [terminal.styled(columns, .faint)] + entries.map { row(of: $0, on: terminal) } + [totalRow]
    let paragraphs = missingFolders.map { $0.text.wrapped() } + [next.wrapped(after: "Next: ")]
    return ([heading, table.joined(separator: "\n")] + paragraphs).joined(separator: "\n\n")
  }

  /// Formats a lesson as two lines: the student's progress, and the lesson's topic.
  private func row(of entry: LessonEntry, on terminal: Terminal) -> String {
    let (lesson, status) = entry
    let title = "\("\(lesson.number)".alignedRight(in: digits))  \(lesson.title)"
    let state = state(of: entry)
    let cells = status.flatMap { isAssigned(entry) ? Self.cells($0) : nil } ?? ["", "", ""]
    let progressRow = row(title, cells)
    let styledRow = terminal.styled(String(progressRow.prefix(titleWidth)), .bold) + progressRow.dropFirst(titleWidth)
    let remark = lesson.isOptional(among: entries.map(\.lesson)) ? " (optional)" : ""
    let topicRow = terminal.styled("  \(indent)\(lesson.teaches)\(remark)", .faint)
    return "\(styledRow)  \(terminal.styled(state.label, state.style))\n\(topicRow)"
  }

  private static func cells(_ status: LessonStatus) -> [String] {
    let withoutTotal = status.form == .open ? "open form" : "\(status.open.count) open"
    let holes = status.holes.map { "\(status.filled ?? 0) of \($0)" } ?? withoutTotal
    return [
      holes, "\(status.passed.count) of \(status.testCount)", "\(status.mark.value) of 100",
    ]
  }

  private var totalRow: String {
    let totals = totals
    let marks = entries.filter(isAssigned).compactMap(\.status?.mark.value)
    return row(
      "\(indent)total",
      [
        totals.holes == 0 ? "" : "\(totals.filled) of \(totals.holes)", "\(totals.passed) of \(totals.tests)",
        "\(marks.reduce(0, +)) of \(100 * marks.count)",
      ])
  }

  private var digits: Int { "\(entries.last?.lesson.number ?? 0)".count }
  /// The room for a lesson's number.
  private var indent: String { "".padded(to: digits + 2) }
  private var titleWidth: Int { max(24, 2 + indent.count + (entries.map(\.lesson.title.count).max() ?? 0)) }

  private func row(_ title: String, _ cells: [String]) -> String {
    "  \(title)".padded(to: titleWidth) + cells.map { $0.alignedRight(in: 12) }.joined()
  }
}
