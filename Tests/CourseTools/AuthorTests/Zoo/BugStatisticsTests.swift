import Console
import CourseTestSupport
import KnownBugs
import TestTraits
import Testing

@testable import Course
@testable import author

@Suite("The table of known bugs", .deadline)
struct BugStatisticsTests {
  /// `rare` counts the bugs that are caught on fewer than half of the seeds. `equivalent` counts the edits that behave
  /// like correct code, which are not among the `bugs`.
  private let rows = [
    BugStatistics.Row(lesson: 1, bugs: 122, caught: 121, rare: 3, equivalent: 1),
    BugStatistics.Row(lesson: 3, bugs: 69, caught: 69, rare: 0, equivalent: 0),
  ]
  private let document = """
    # A
    <!-- `swift run lab bugs --write` writes what follows -->
    old
    <!-- end of the figures -->
    | 7 | 7 | 7 | 7 | 7 |

    """

  @Test("a written table can be parsed again, and the rest of the document is unchanged")
  func roundTrip() throws {
    let text = try BugStatistics(rows: rows).written(to: document)
    let parsed = try BugStatistics(in: text)
    #expect(parsed.rows == rows)
    #expect(text.hasPrefix("# A\n") && text.hasSuffix("\n| 7 | 7 | 7 | 7 | 7 |\n") && !text.contains("old"))
    let rewritten = try BugStatistics(in: text).written(to: text)
    #expect(rewritten == text)
  }

  @Test("updating a lesson's row leaves the other rows unchanged")
  func replacesRow() {
    var statistics = BugStatistics(rows: rows)
    let newRow = BugStatistics.Row(lesson: 2, bugs: 1, caught: 1, rare: 0, equivalent: 0)
    statistics.replace(newRow)
    statistics.replace(newRow)
    #expect(statistics.rows == [rows[0], newRow, rows[1]])
  }

  @Test("a document without the comments that delimit the table is rejected")
  func rejectsMissingMarkers() {
    #expect(throws: CommandError.self) { _ = try BugStatistics(in: "# A\n") }
  }

  @Test("the table in Notes/reference/benchmarks.md counts every bug of each lesson")
  func countsAllBugs() throws {
    let checkout = Checkout.repository
    let statistics = try BugStatistics(in: try checkout.text(of: BugStatistics.file))
    for row in statistics.rows {
      let lesson = try Lesson.named("\(row.lesson)")
      let count = try Zoo(lesson: lesson, checkout: checkout).entries().count
      #expect(row.bugs + row.equivalent == count, "run `swift run lab bugs \(row.lesson) --write`")
    }
  }
}
