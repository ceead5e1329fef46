import Console
import Course
import KnownBugs

/// Renders a `SourcePage`. Each passage has its comment, the rules that it enforces, and its known bugs.
struct SourcePageMarkup {
  let source: SourcePage
  let markdown: Markdown
  /// The level of each file's heading.
  let level: Int
  var breakages: Breakages?

  /// Renders all files, each preceded by its section of the lesson's note.
  func markup(after parts: [Note.Part] = []) -> Markup {
    let files = source.files.map { file -> Markup in
      let words = parts.filter { $0.isAbout(file) }.map { markdown.markup(of: $0.text) }
      return """
        <h\(level) id="\(file.anchor)">\(file.name)</h\(level)>
        \(words)
        \(file.passages.map { markup(of: $0, in: file) })
        """
    }
    return "\(files)"
  }

  private func markup(of passage: AnnotatedFile.Passage, in file: AnnotatedFile) -> Markup {
    let bugs = breakages?.bugs(in: passage, of: file) ?? []
    let title = passage.title.map { title -> Markup in "<h\(level + 1) class=\"mark\">\(title)</h\(level + 1)>" } ?? ""
    let code = SwiftMarkup(references: markdown.references).markup(of: passage.code.joined(separator: "\n"))
    let anchor = file.anchor(of: passage)
    return """
      \(title)<section class="passage" id="\(anchor)">
      <div class="comment">\(markdown.at(file.path).markup(of: passage.comment[...]))\(rules(brokenBy: bugs))</div>
      <div class="listing">
      <a class="place" href="#\(anchor)" title="\(file.path)">\(holes(in: passage))\(passage.line)</a>\
      <pre>\(code)</pre>\(breaks(bugs, in: file))</div>
      </section>
      """
  }

  private func holes(in passage: AnnotatedFile.Passage) -> Markup {
    passage.holes.isEmpty ? "" : "exercise \(passage.holes.joined(separator: ", ")) · "
  }

  /// The rules that a passage enforces, which are the rules that its bugs violate.
  private func rules(brokenBy bugs: [Bug]) -> Markup {
    let rules = Rule.all.filter { rule in bugs.contains { $0.breaks(rule.property.name) } }
    guard !rules.isEmpty else { return "" }
    let links = rules.map { rule -> Markup in
      let property = rule.property
      return "<a href=\"\(rule.address)\" title=\"\(property.meaning)\">\(property.name)</a> (\(property.section))"
    }
    return "<p class=\"upholds\">Enforces: \(Markup.listed(links))</p>"
  }

  private func breaks(_ bugs: [Bug], in file: AnnotatedFile) -> Markup {
    guard !bugs.isEmpty, let lesson = source.lesson else { return "" }
    return """
      <details><summary>Show \(counted(bugs.count, "known bug"))</summary>
      \(bugs.map { markup(of: $0, of: lesson, beside: file) })</details>
      """
  }

  private func markup(of bug: Bug, of lesson: Lesson, beside file: AnnotatedFile) -> Markup {
    let lines = bug.edits.flatMap { edit in
      (edit.file == file.name ? [] : ["In \(edit.file):"])
        + Alignment(edit.find.withoutMarks, edit.replacement.withoutMarks).rows.map(\.marked)
    }
    let run: Markup =
      breakages?.page(of: bug).map { "<a href=\"\($0)\">View a failing run</a>" }
      ?? "To reproduce it: <code>swift run lab bugs \(lesson.number) \(bug.id)</code>"
    return """
      <p><strong>\(bug.name).</strong> \(bug.why ?? "") \(run)</p>
      \(DifferenceMarkup(lines: lines).markup)
      """
  }
}

extension String {
  /// The lines without the marks of holes.
  var withoutMarks: [String] { lines.filter { !HoleMarkers.isMark($0) }.map { String($0) } }
}

extension Markup {
  /// Joins pieces with commas.
  static func listed(_ pieces: [Markup]) -> Markup { Markup(stringLiteral: pieces.map(\.text).joined(separator: ", ")) }
}
