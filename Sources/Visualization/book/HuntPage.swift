import Console
import Course
import KnownBugs

/// A bug-finding exercise. It shows files of a lesson with one known bug each, and the reader clicks the faulty line.
struct HuntPage {
  let lesson: Lesson
  let hunts: [Hunt]
  let markdown: Markdown

  /// The maximum number of bugs on a page.
  static let maxHunts = 10

  /// Selects bugs in distinct functions, taking the smallest change in each function.
  init(lesson: Lesson, markdown: Markdown, in checkout: Checkout) throws {
    self.lesson = lesson
    self.markdown = markdown
    let all = try Zoo(lesson: lesson, checkout: checkout).hunts()
    let ofFunctions = Dictionary(grouping: all.filter { $0.function != nil }) { "\($0.file) \($0.function ?? "")" }
    let easiest = ofFunctions.sorted { $0.key < $1.key }
      .compactMap { $0.value.min { ($0.lines.count, $0.bug.id) < ($1.lines.count, $1.bug.id) } }
    // Take one bug from each file before taking a second from any.
    var ofFiles: [String: Int] = [:]
    let ranked = easiest.map { hunt in
      ofFiles[hunt.file, default: 0] += 1
      return (rank: ofFiles[hunt.file, default: 0], hunt: hunt)
    }
    hunts = ranked.sorted { ($0.rank, $0.hunt.file) < ($1.rank, $1.hunt.file) }.prefix(Self.maxHunts).map(\.hunt)
  }

  var article: Article {
    let title = "Lesson \(lesson.number): find the bug"
    let script = Markup(stringLiteral: String(decoding: PackageResources.hunt_js, as: UTF8.self))
    let content: Markup = """
      <h1>\(title)</h1>
      <p class="lead">Each of these files contains one bug that the lesson’s tests catch. Click the faulty line. You
      have three tries per file. <span id="score"></span></p>
      \(zip(1..., hunts).map(markup))
      <script>\(script)</script>
      """
    return Article(name: lesson.huntPage, title: title, content: content)
  }

  private func markup(_ number: Int, of hunt: Hunt) -> Markup {
    let rules = Rule.all.filter { hunt.bug.breaks($0.property.name) }.map { rule -> Markup in
      "<a href=\"\(rule.address)\">\(rule.property.name)</a>: \(markdown.words(rule.property.meaning))"
    }
    let code = SwiftMarkup(references: References())
    let lines = hunt.text.lines.map { line -> Markup in
      HoleMarkers.isMark(line) ? "<li hidden></li>" : "<li>\(code.markup(of: String(line)))</li>"
    }
    let edit = hunt.bug.edits[0]
    let difference = Alignment(edit.replacement.withoutMarks, edit.find.withoutMarks).rows.map(\.marked)
    return """
      <details class="hunt" data-first="\(hunt.lines.lowerBound)" data-last="\(hunt.lines.upperBound)">
      <summary>\(number). \(hunt.file)</summary>
      <p>The tests report a violation of this rule. \(rules.joined())</p>
      <p class="verdict" role="status"></p>
      <ol class="lines">\(lines.joined())</ol>
      <div class="answer" hidden><p>\(hunt.bug.name). \(hunt.bug.why ?? "") Here is the fix:</p>
      \(DifferenceMarkup(lines: difference).markup)</div>
      </details>
      """
  }
}
