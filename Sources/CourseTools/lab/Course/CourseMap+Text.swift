import Console

/// The text output of the course map, which fits in 80 columns.
extension CourseMap {
  func text(on terminal: Terminal) -> String {
    let heading = terminal.styled("Raft, one layer at a time", .bold)
    let columns = row("", ["holes", "tests", entries.contains { $0.status?.mark != nil } ? "mark" : "points"])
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
    let first = row(title, cells)
    let painted = terminal.styled(String(first.prefix(titleWidth)), .bold) + first.dropFirst(titleWidth)
    let remark = lesson.isOptional(among: entries.map(\.lesson)) ? " (optional)" : ""
    let rest = terminal.styled("  \(indent)\(lesson.teaches)\(remark)", .faint)
    return "\(painted)  \(terminal.styled(state.label, state.style))\n\(rest)"
  }

  private static func cells(_ status: LessonStatus) -> [String] {
    let unknown = status.form == .open ? "open form" : "\(status.open.count) open"
    let holes = status.holes.map { "\(status.filled ?? 0) of \($0)" } ?? unknown
    return [
      holes, "\(status.passed.count) of \(status.testCount)", "\(status.score.earned) of \(status.score.of)",
    ]
  }

  private var totalRow: String {
    let totals = totals
    let scores = entries.filter(isAssigned).compactMap(\.status?.score)
    return row(
      "\(indent)total",
      [
        totals.holes == 0 ? "" : "\(totals.filled) of \(totals.holes)", "\(totals.passed) of \(totals.tests)",
        "\(scores.reduce(0) { $0 + $1.earned }) of \(scores.reduce(0) { $0 + $1.of })",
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

extension LessonStatus {
  /// The progress of a lesson. The raw values are part of the JSON output.
  enum State: String, Encodable {
    case filesMissing = "files missing"
    case given = "given"
    case notStarted = "not started"
    case inProgress = "begun"
    case broken = "does not compile"
    case changed = "untested edits"
    case outdated = "tests changed"
    case done = "done"

    /// The state as the text output shows it.
    var label: String { self == .inProgress ? "in progress" : rawValue }

    var style: Terminal.Style {
      switch self {
      case .filesMissing, .broken: .red
      case .inProgress, .changed, .outdated: .yellow
      case .done: .green
      case .given, .notStarted: .faint
      }
    }
  }

  var state: State {
    if !hasStarted { return .notStarted }
    if isBroken { return .broken }
    if isDone { return .done }
    if hasOutdatedResults { return .outdated }
    return hasChanged ? .changed : .inProgress
  }
}
