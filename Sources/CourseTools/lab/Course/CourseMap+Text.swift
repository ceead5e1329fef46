import Console

/// The text output of the course map, which fits in 80 columns.
extension CourseMap {
  func text(on terminal: Terminal) -> String {
    let heading = terminal.paint("Raft, one layer at a time", .bold)
    let columns = row("", ["holes", "tests", places.contains { $0.standing?.mark != nil } ? "mark" : "points"])
    let table = [terminal.paint(columns, .faint)] + places.map { row(of: $0, on: terminal) } + [totalRow]
    let paragraphs = losses.map { $0.text.wrapped() } + [next.wrapped(after: "Next: ")]
    return ([heading, table.joined(separator: "\n")] + paragraphs).joined(separator: "\n\n")
  }

  /// Formats a lesson as two lines: the student's progress, and the lesson's topic.
  private func row(of place: LessonEntry, on terminal: Terminal) -> String {
    let (lesson, standing) = place
    let title = "\("\(lesson.number)".alignedRight(in: digits))  \(lesson.title)"
    let state = state(of: place)
    let cells = standing.flatMap { isAssigned(place) ? Self.cells($0) : nil } ?? ["", "", ""]
    let first = row(title, cells)
    let painted = terminal.paint(String(first.prefix(titleWidth)), .bold) + first.dropFirst(titleWidth)
    let remark = lesson.isOptional(among: places.map(\.lesson)) ? " (optional)" : ""
    let rest = terminal.paint("  \(indent)\(lesson.teaches)\(remark)", .faint)
    return "\(painted)  \(terminal.paint(state.label, state.colour))\n\(rest)"
  }

  private static func cells(_ standing: LessonStatus) -> [String] {
    let unknown = standing.form == .open ? "open form" : "\(standing.open.count) open"
    let holes = standing.holes.map { "\(standing.filled ?? 0) of \($0)" } ?? unknown
    return [
      holes, "\(standing.passed.count) of \(standing.testCount)", "\(standing.score.earned) of \(standing.score.of)",
    ]
  }

  private var totalRow: String {
    let totals = totals
    let scores = places.filter(isAssigned).compactMap(\.standing?.score)
    return row(
      "\(indent)total",
      [
        totals.holes == 0 ? "" : "\(totals.filled) of \(totals.holes)", "\(totals.passed) of \(totals.tests)",
        "\(scores.reduce(0) { $0 + $1.earned }) of \(scores.reduce(0) { $0 + $1.of })",
      ])
  }

  private var digits: Int { "\(places.last?.lesson.number ?? 0)".count }
  /// The room for a lesson's number.
  private var indent: String { "".padded(to: digits + 2) }
  private var titleWidth: Int { max(24, 2 + indent.count + (places.map(\.lesson.title.count).max() ?? 0)) }

  private func row(_ title: String, _ cells: [String]) -> String {
    "  \(title)".padded(to: titleWidth) + cells.map { $0.alignedRight(in: 12) }.joined()
  }
}

extension LessonStatus {
  /// The progress of a lesson. The raw values are part of the JSON output.
  enum State: String, Encodable {
    case lost = "files missing"
    case given = "given"
    case notBegun = "not started"
    case begun = "begun"
    case broken = "does not compile"
    case changed = "untested edits"
    case outdated = "tests changed"
    case done = "done"

    /// The state as the text output shows it.
    var label: String { self == .begun ? "in progress" : rawValue }

    var colour: Terminal.Style {
      switch self {
      case .lost, .broken: .red
      case .begun, .changed, .outdated: .yellow
      case .done: .green
      case .given, .notBegun: .faint
      }
    }
  }

  var state: State {
    if !hasBegun { return .notBegun }
    if isBroken { return .broken }
    if isDone { return .done }
    if hasOutdatedResults { return .outdated }
    return hasChanged ? .changed : .begun
  }
}
