import Console
import Course

/// The picture of the lessons as layers, each on those below it, with one of them lit.
struct Layers {
  var lit: Lesson?

  /// The rows from the bottom up. A lesson shares a row with the lessons that it does not depend on.
  private static let rows = Lesson.all.reduce(into: [[Lesson]]()) { rows, lesson in
    if rows.last?.contains(where: lesson.stack.contains) ?? true { rows.append([]) }
    rows[rows.count - 1].append(lesson)
  }

  var markup: Markup {
    let rows = Self.rows.reversed().flatMap { row in
      row.map { lesson -> Markup in
        let kinds = (row.count == 1 ? "broad " : "") + (lesson == lit ? "lit" : "")
        return "<a class=\"\(kinds)\" href=\"\(lesson.page)\">\(lesson.number)  \(lesson.title)</a>"
      }
    }
    return """
      <nav class="layers" aria-label="The layers">
      \(rows)
      <a class="broad" href="code-Vocabulary.html">The paper’s words as types</a>
      </nav>
      """
  }
}
