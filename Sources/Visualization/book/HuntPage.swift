import Console
import Course
import KnownBugs

/// A page in which a reader finds bugs: each was put into a file of the lesson, and a click on a line is an answer.
struct HuntPage {
  let lesson: Lesson
  let hunts: [Hunt]
  let markdown: Markdown

  /// How many hunts a page has.
  static let most = 10

  /// Bugs in different functions, and of each function the one that changes the least.
  init(lesson: Lesson, markdown: Markdown, in checkout: Checkout) throws {
    self.lesson = lesson
    self.markdown = markdown
    let all = try Zoo(lesson: lesson, checkout: checkout).hunts()
    let ofFunctions = Dictionary(grouping: all.filter { $0.function != nil }) { "\($0.file) \($0.function ?? "")" }
    let easiest = ofFunctions.sorted { $0.key < $1.key }
      .compactMap { $0.value.min { ($0.lines.count, $0.bug.id) < ($1.lines.count, $1.bug.id) } }
    // First one of each file, then a second one, and so on.
    var ofFiles: [String: Int] = [:]
    let ranked = easiest.map { hunt in
      ofFiles[hunt.file, default: 0] += 1
      return (rank: ofFiles[hunt.file, default: 0], hunt: hunt)
    }
    hunts = ranked.sorted { ($0.rank, $0.hunt.file) < ($1.rank, $1.hunt.file) }.prefix(Self.most).map(\.hunt)
  }

  var page: SitePage {
    let title = "Lesson \(lesson.number): find the bug"
    let script = Markup(stringLiteral: String(decoding: PackageResources.hunt_js, as: UTF8.self))
    let content: Markup = """
      <h1>\(title)</h1>
      <p class="lead">Each of these files has a mistake, which the tests of the lesson notice. Click on the line. You
      have three tries. <span id="score"></span></p>
      \(zip(1..., hunts).map(markup))
      <script>\(script)</script>
      """
    return SitePage(name: lesson.huntPage, title: title, lesson: lesson, content: content)
  }

  private func markup(_ number: Int, of hunt: Hunt) -> Markup {
    let rules = Rule.all.filter { hunt.bug.breaks($0.property.name) }.map { rule -> Markup in
      "<a href=\"\(rule.address)\">\(rule.property.name)</a>: \(markdown.words(rule.property.meaning))"
    }
    let code = SwiftMarkup(references: References())
    let lines = hunt.text.lines.map { line -> Markup in
      Marks.isMark(line) ? "<li hidden></li>" : "<li>\(code.markup(of: String(line)))</li>"
    }
    let edit = hunt.bug.edits[0]
    let difference = Alignment(edit.replacement.withoutMarks, edit.find.withoutMarks).rows.map(\.marked)
    return """
      <details class="hunt" data-first="\(hunt.lines.lowerBound)" data-last="\(hunt.lines.upperBound)">
      <summary>\(number). \(hunt.file)</summary>
      <p>The tests report that this rule is broken. \(rules.joined())</p>
      <p class="verdict" role="status"></p>
      <ol class="lines">\(lines.joined())</ol>
      <div class="answer" hidden><p>\(hunt.bug.name). \(hunt.bug.why ?? "") This is what mends it:</p>
      \(DifferenceMarkup(lines: difference).markup)</div>
      </details>
      """
  }
}
