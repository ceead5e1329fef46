import Console
import Course
import Foundation
import KnownBugs

/// A bug-finding exercise. It shows excerpts of a lesson with one known bug each, and the reader picks the faulty line.
struct HuntPage {
  let lesson: Lesson
  let hunts: [Hunt]
  let markdown: Markdown
  private let bugIndex: KnownBugIndex
  /// The recordings of failing runs, keyed by the bug's identifier.
  private let recordings: [String: String]

  /// The maximum number of bugs on a page.
  static let maxHunts = 10

  /// Selects bugs in distinct functions. It prefers bugs that have a recorded run, and then smaller changes.
  init(lesson: Lesson, bugIndex: KnownBugIndex, markdown: Markdown, in checkout: Checkout) throws {
    self.lesson = lesson
    self.markdown = markdown
    self.bugIndex = bugIndex
    let recordings = Dictionary(bugIndex.runs.map { ($0.bug.id, $0.recording) }) { first, _ in first }
    self.recordings = recordings
    func difficulty(_ hunt: Hunt) -> (recordingRank: Int, lineCount: Int, id: String) {
      (recordings[hunt.bug.id] == nil ? 1 : 0, hunt.lines.count, hunt.bug.id)
    }
    let all = try Zoo(lesson: lesson, checkout: checkout).hunts().filter { $0.function != nil }
    var functions: Set<String> = []
    let easiest = all.sorted { difficulty($0) < difficulty($1) }
      .filter { functions.insert("\($0.file) \($0.function ?? "")").inserted }
    // Take one bug from each file before taking a second from any.
    var countsByFile: [String: Int] = [:]
    let ranked = easiest.map { hunt in
      countsByFile[hunt.file, default: 0] += 1
      return (rank: countsByFile[hunt.file, default: 0], hunt: hunt)
    }
    let sorted = ranked.sorted {
      (difficulty($0.hunt).recordingRank, $0.rank) < (difficulty($1.hunt).recordingRank, $1.rank)
    }
    hunts = sorted.prefix(Self.maxHunts).map(\.hunt)
  }

  var article: Article {
    let title = "Lesson \(lesson.number): find the bug"
    let script = Markup(stringLiteral: String(decoding: PackageResources.hunt_js, as: UTF8.self))
    let content: Markup = """
      <h1>\(title)</h1>
      <p class="lead">Each of these excerpts contains one bug that the lesson’s tests catch. Click the faulty line, or
      select it with the arrow keys and press Enter. You have three tries per bug. <span id="score"></span></p>
      <p class="warning"><strong>Spoilers.</strong> The excerpts are from the reference solution. If you plan to do
      <a href="\(lesson.page)#lab">the lab</a>, come back when your tests pass.</p>
      \(zip(1..., hunts).map(markup))
      <script>\(script)</script>
      """
    return Article(name: lesson.huntPage, title: title, content: content)
  }

  private func markup(_ number: Int, of hunt: Hunt) -> Markup {
    let excerpt = HuntExcerpt(of: hunt.text, around: hunt.lines)
    let code = SwiftMarkup(references: References())
    let lines = excerpt.lines.map { line -> Markup in "<li>\(code.markup(of: line))</li>" }
    let edit = hunt.bug.edits[0]
    let difference = Alignment(edit.replacement.linesWithoutMarkers, edit.find.linesWithoutMarkers).rows.map(\.diffLine)
    return """
      <details class="hunt" data-bug="\(hunt.bug.id)" data-first="\(excerpt.faulty.lowerBound)" \
      data-last="\(excerpt.faulty.upperBound)">
      <summary>\(number). \(hunt.file)</summary>
      \(symptom(of: hunt.bug))
      <p class="verdict" role="status"></p>
      <ol class="lines">\(lines.joined())</ol>
      <div class="answer" hidden><p>\(hunt.bug.name). \(hunt.bug.explanation ?? "") Here is the fix:</p>
      \(DiffMarkup(lines: difference).markup)</div>
      </details>
      """
  }

  /// The violated rule and, if the bug has a recorded run, the report of that run.
  private func symptom(of bug: Bug) -> Markup {
    let violation = recordings[bug.id].flatMap(Violation.init(in:))
    let rule =
      Rule.all.first { $0.property.name == violation?.property }
      ?? Rule.all.first { bug.breaks($0.property.name) }
    let failure = rule.map { rule -> Markup in
      """
      <p>The tests report a violation of <a href="\(rule.address)">\(rule.property.name)</a>:
      \(markdown.inlineMarkup(rule.property.meaning))</p>
      """
    }
    let run = violation.map { violation -> Markup in
      "<p class=\"report\">\(violation.text) <a href=\"\(bugIndex.page(of: bug) ?? "")\">View the failing run</a></p>"
    }
    return "\(failure ?? "<p>The code traps during the tests.</p>")\(run ?? "")"
  }
}

/// The line of a recording that reports a violated rule.
private struct Violation: Decodable {
  let property: String
  let text: String

  init?(in recording: String) {
    guard let line = recording.lines.first(where: { $0.hasPrefix(#"{"is":"violation""#) }),
      let violation = try? JSONDecoder().decode(Self.self, from: Data(line.utf8))
    else { return nil }
    self = violation
  }
}
