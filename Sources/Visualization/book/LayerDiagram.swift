import Console
import Course

/// A diagram of the lessons as layers, each above its dependencies. One lesson can be highlighted.
struct LayerDiagram {
  let lessons: [Lesson]
  var highlighted: Lesson?

  /// The rows from the bottom up. A lesson is in the row just above its highest dependency.
  private var rows: [[Lesson]] {
    lessons.reduce(into: []) { rows, lesson in
      let row = (rows.lastIndex { $0.contains(where: lesson.stack.contains) } ?? -1) + 1
      if row == rows.count { rows.append([]) }
      rows[row].append(lesson)
    }
  }

  /// Sets the diagram next to some text, or below it on a narrow screen.
  func markup(beside text: Markup) -> Markup {
    let rows = self.rows.reversed().flatMap { row in
      row.map { lesson -> Markup in
        let classes =
          (row.count == 1 ? "broad " : "") + (lesson.isOptional ? "optional " : "")
          + (lesson == highlighted ? "lit" : "")
        return "<a class=\"\(classes)\" href=\"\(lesson.page)\">\(lesson.number)  \(lesson.title)</a>"
      }
    }
    return """
      <div class="with-layers">
      <div>\(text)</div>
      <nav class="layers" aria-label="Lessons as layers">
      \(rows)
      <a class="broad" href="code-Vocabulary.html">Core types</a>
      </nav>
      </div>
      """
  }
}
