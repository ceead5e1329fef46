import Console
import Course

/// The table of how many known bugs each lesson's suite catches. `lab bugs --write` writes it between two marker
/// comments in Notes/reference/benchmarks.md.
struct BugStatistics: Equatable {
  /// The counts for one lesson.
  struct Row: Equatable {
    let lesson: Int
    /// The number of known bugs, excluding equivalent edits.
    let bugs: Int
    /// The number of bugs caught by a test that reports an expected rule.
    let caught: Int
    /// The number of those that are caught on fewer than half of the seeds.
    let rare: Int
    /// The number of additional edits that are equivalent to correct code.
    let equivalent: Int
  }

  private(set) var rows: [Row]

  static let file = "Notes/reference/benchmarks.md"
  private static let begin = "<!-- `swift run lab bugs --write` writes what follows -->"
  private static let end = "<!-- end of the figures -->"
  private static let heading = """
    | Lesson | Known bugs | Caught | Caught on fewer than half of the seeds | Equivalent edits |
    | ---: | ---: | ---: | ---: | ---: |
    """

  init(rows: [Row]) { self.rows = rows }

  /// Parses the table in a document.
  init(in text: String) throws {
    rows = try String(Self.section(of: text)).lines.compactMap { line in
      let numbers = line.split(separator: "|").map { Int($0.trimmed) }
      guard numbers.count == 5, let lesson = numbers[0], let bugs = numbers[1], let caught = numbers[2],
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

  /// Replaces or adds the row for one lesson.
  mutating func replace(_ row: Row) {
    rows = (rows.filter { $0.lesson != row.lesson } + [row]).sorted { $0.lesson < $1.lesson }
  }

  /// Returns the document with its table replaced by this one.
  func written(to text: String) throws -> String {
    let section = try Self.section(of: text)
    return text[..<section.startIndex] + "\n\n\(self.text)\n\n" + text[section.endIndex...]
  }

  /// The text between the marker comments.
  private static func section(of text: String) throws -> Substring {
    guard let first = text.firstRange(of: begin), let last = text.firstRange(of: end),
      first.upperBound <= last.lowerBound
    else {
      throw CommandError.failed("\(file) must contain the markers \"\(begin)\" and \"\(end)\" around the table")
    }
    return text[first.upperBound..<last.lowerBound]
  }
}

extension BugsDocument {
  /// The lesson's row in the table.
  var statistics: BugStatistics.Row {
    BugStatistics.Row(lesson: lesson, bugs: of, caught: caught, rare: rare.count, equivalent: bugs.count - of)
  }
}

extension Checkout {
  /// Updates one lesson's row in `BugStatistics.file`.
  func write(_ row: BugStatistics.Row) throws {
    let text = try text(of: BugStatistics.file)
    var statistics = try BugStatistics(in: text)
    statistics.replace(row)
    try write(try statistics.written(to: text), to: BugStatistics.file)
  }
}
