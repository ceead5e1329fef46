import Console
import Course

/// A diagram of the lessons as layers, each above its dependencies. One lesson can be highlighted.
struct Layers {
  let lessons: [Lesson]
  var lit: Lesson?

  /// The rows from the bottom up. A lesson shares a row with the lessons that it does not depend on.
  private var rows: [[Lesson]] {
    lessons.reduce(into: []) { rows, lesson in
      if rows.last?.contains(where: lesson.stack.contains) ?? true { rows.append([]) }
      rows[rows.count - 1].append(lesson)
    }
  }

  var markup: Markup {
    let rows = self.rows.reversed().flatMap { row in
      row.map { lesson -> Markup in
        let kinds = (row.count == 1 ? "broad " : "") + (lesson == lit ? "lit" : "")
        return "<a class=\"\(kinds)\" href=\"\(lesson.page)\">\(lesson.number)  \(lesson.title)</a>"
      }
    }
    return """
      <nav class="layers" aria-label="Lessons as layers">
      \(rows)
      <a class="broad" href="code-Vocabulary.html">Core types</a>
      </nav>
      """
  }
}
