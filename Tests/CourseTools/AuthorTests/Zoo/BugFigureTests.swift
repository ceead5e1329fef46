import Console
import CourseTestSupport
import Testing

@testable import Course
@testable import author

@Suite("The figures of the bug zoo")
struct BugFigureTests {
  private let rows = [
    BugFigures.Row(lesson: 1, bugs: 122, caught: 121, rare: 3, equivalent: 1),
    BugFigures.Row(lesson: 3, bugs: 69, caught: 69, rare: 0, equivalent: 0),
  ]
  private let frame = """
    # A
    <!-- `swift run lab bugs --write` writes what follows -->
    old
    <!-- end of the figures -->
    | 7 | 7 | 7 | 7 | 7 |

    """

  @Test("figures that are written are read again, and nothing else of the text changes")
  func writes() throws {
    let text = try BugFigures(rows: rows).written(to: frame)
    let read = try BugFigures(in: text)
    #expect(read.rows == rows)
    #expect(text.hasPrefix("# A\n") && text.hasSuffix("\n| 7 | 7 | 7 | 7 | 7 |\n") && !text.contains("old"))
    let again = try BugFigures(in: text).written(to: text)
    #expect(again == text)
  }

  @Test("the figures of one lesson take the place of its own, and of no other's")
  func replaces() {
    var figures = BugFigures(rows: rows)
    let new = BugFigures.Row(lesson: 2, bugs: 1, caught: 1, rare: 0, equivalent: 0)
    figures.replace(new)
    figures.replace(new)
    #expect(figures.rows == [rows[0], new, rows[1]])
  }

  @Test("a text without marks is refused")
  func refuses() {
    #expect(throws: CommandError.self) { _ = try BugFigures(in: "# A\n") }
  }

  @Test("Notes/guides/grading.md speaks of as many bugs of a lesson as there are files in its zoo")
  func areAll() throws {
    let checkout = Checkout.own
    let figures = try BugFigures(in: try checkout.text(of: BugFigures.file))
    for row in figures.rows {
      let lesson = try Lesson.named("\(row.lesson)")
      let files = checkout.files(in: lesson.zooFolder, endingIn: ".bug").count
      #expect(
        row.bugs + row.equivalent == files, "play lesson \(row.lesson): `swift run lab bugs \(row.lesson) --write`")
    }
  }
}
