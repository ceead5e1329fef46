import Console
import Course

/// A table of the holes in a lesson, with the topic of each and the number of hints shown.
struct HintList: Encodable {
  struct Row: Encodable {
    let hole: String
    let about: String
    /// Whether the hole is unfilled. Nil in open form, which has no holes.
    let isOpen: Bool?
    /// How many of its hints were shown.
    let shown: Int
  }

  private let lesson: Int
  private let title: String
  private let holes: [Row]

  init(lesson: Lesson, rows: [Row]) {
    self.lesson = lesson.number
    title = lesson.title
    holes = rows
  }

  func text(on terminal: Terminal) -> String {
    let heading = terminal.styled("Holes in lesson \(lesson): \(title.lowercased())", .bold)
    let width = holes.map(\.about.count).max() ?? 0
    let rows = holes.map { row in
      let shown = row.shown == 0 ? "" : "\(row.shown) of \(Hints.count) hints seen"
      let state = row.isOpen.map { $0 ? "open  " : "filled" } ?? ""
      let line = "  \(row.hole.padded(to: 6))\(row.about.padded(to: width))  \(state)  \(shown)".withoutTrailingSpace
      return row.isOpen == false ? terminal.styled(line, .faint) : line
    }
    return [heading, rows.joined(separator: "\n"), footer].joined(separator: "\n\n")
  }

  private var footer: String {
    let hole = holes.first { $0.isOpen == true }?.hole ?? holes.first?.hole ?? "\(lesson).1"
    return "To get a hint, name a hole: `swift run lab hint \(hole)`"
  }
}
