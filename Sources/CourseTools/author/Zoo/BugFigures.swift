import Console
import Course

/// How many bugs of each lesson its suite catches, as Notes/guides/grading.md says it: a table between two marks, which
/// `lab bugs --write` writes.
struct BugFigures: Equatable {
  /// What is said about one lesson.
  struct Row: Equatable {
    let lesson: Int
    /// How many bugs there are that a test can notice.
    let bugs: Int
    /// How many of them are caught under a right name.
    let caught: Int
    /// How many of these only on fewer than half of the seeds that are played.
    let rare: Int
    /// How many edits more there are that no test can tell from correct code.
    let equivalent: Int
  }

  private(set) var rows: [Row]

  static let file = "Notes/guides/grading.md"
  private static let begin = "<!-- `swift run lab bugs --write` writes what follows -->"
  private static let end = "<!-- end of the figures -->"
  private static let heading = """
    | lesson | bugs | caught | of these on fewer than half of the seeds | edits without effect |
    | -----: | ---: | -----: | --------------------------------------: | -------------------: |
    """

  init(rows: [Row]) { self.rows = rows }

  /// Reads the figures in a text.
  init(in text: String) throws {
    rows = try String(Self.section(of: text)).lines.compactMap { line in
      let numbers = line.split(separator: "|").map { Int($0.trimmed) }
      guard numbers.count == 5, case let (lesson?, bugs?, caught?) = (numbers[0], numbers[1], numbers[2]),
        let rare = numbers[3], let equivalent = numbers[4]
      else { return nil }
      return Row(lesson: lesson, bugs: bugs, caught: caught, rare: rare, equivalent: equivalent)
    }
  }

  /// The table.
  var text: String {
    let lines = rows.map { "| \($0.lesson) | \($0.bugs) | \($0.caught) | \($0.rare) | \($0.equivalent) |" }
    return ([Self.heading] + lines).joined(separator: "\n")
  }

  /// Puts the figures of one lesson in the place of those that were there.
  mutating func replace(_ row: Row) {
    rows = (rows.filter { $0.lesson != row.lesson } + [row]).sorted { $0.lesson < $1.lesson }
  }

  /// A text with these figures in the place of those in it.
  func written(to text: String) throws -> String {
    let section = try Self.section(of: text)
    return text[..<section.startIndex] + "\n\n\(self.text)\n\n" + text[section.endIndex...]
  }

  /// What stands between the marks.
  private static func section(of text: String) throws -> Substring {
    guard let first = text.firstRange(of: begin), let last = text.firstRange(of: end),
      first.upperBound <= last.lowerBound
    else {
      throw CommandError.failed("\(file) needs the lines \"\(begin)\" and \"\(end)\", between which the figures stand")
    }
    return text[first.upperBound..<last.lowerBound]
  }
}

extension BugsDocument {
  /// The figures, as Notes/guides/grading.md says them.
  var figures: BugFigures.Row {
    BugFigures.Row(lesson: lesson, bugs: of, caught: caught, rare: rare.count, equivalent: bugs.count - of)
  }
}

extension Checkout {
  /// Writes the figures of one lesson into Notes/guides/grading.md.
  func write(_ row: BugFigures.Row) throws {
    let text = try text(of: BugFigures.file)
    var figures = try BugFigures(in: text)
    figures.replace(row)
    try write(try figures.written(to: text), to: BugFigures.file)
  }
}
