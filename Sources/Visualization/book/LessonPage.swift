import Console
import Course

/// A lesson's page: its note in the note's own order, with the scenarios and the lab inserted before the common
/// mistakes. The solution comes last.
struct LessonPage {
  let lesson: Lesson
  /// All lessons of the site.
  let lessons: [Lesson]
  /// Nil if an instructor has withheld it.
  let note: Note?
  let handout: Note
  let code: SourcePageMarkup
  let scenarios: [RunPages.ScenarioPage]
  /// Whether the playground has the lesson's servers.
  let isLive: Bool
  /// The links to the challenges.
  let challenges: Markup
  let checkout: Checkout
  let repository: Repository?

  private static let mistakesTitle = "Common mistakes"
  /// The sections of the handout that replace a withheld note.
  private static let handoutTitles = ["The problem", "The idea"]

  private var markdown: Markdown { code.markdown }
  private var hasKnownBugs: Bool { code.bugIndex?.isEmpty == false }

  var article: Article {
    let title = "Lesson \(lesson.number): \(lesson.title.lowercased())"
    let parts =
      note?.parts.filter { $0.title != Note.codeTitle }
      ?? handout.parts.filter { Self.handoutTitles.contains($0.title) }
    let explanation = parts.prefix { $0.title != Self.mistakesTitle }
    let setup = LabSetup(lesson: lesson, lessons: lessons, checkout: checkout, repository: repository)
    let content: Markup = """
      \(header(title))
      \(markdown.markup(of: note?.introduction ?? ""))
      \(explanation.map(section))
      \(scenariosSection)
      <h2 id="lab">Start the lab</h2>
      \(LayerDiagram(lessons: lessons, highlighted: lesson).markup(beside: setup.markup))
      \(parts.dropFirst(explanation.count).map(section))
      \(solution)
      \(serverDiff ?? "")
      """
    return Article(name: lesson.page, title: title, content: content)
  }

  private func section(_ part: Note.Part) -> Markup {
    markdown.at((note ?? handout).path).markup(of: part.markdown(level: 2))
  }

  private func header(_ title: String) -> Markup {
    let hunt: Markup = hasKnownBugs ? "<a href=\"\(lesson.huntPage)\">Find the bug</a>" : ""
    let source: Markup = code.source.files.isEmpty ? "" : "<a href=\"#code\">The code</a>"
    return """
      <h1>\(title)</h1>
      <p class="lead">\(markdown.inlineMarkup(lesson.teaches)).</p>
      <p class="ways"><a href="#lab">Start the lab</a> <a href="\(lesson.handoutPage)">Handout</a>
      <a href="\(lesson.testPage)">Tests</a> \(source) \(hunt)</p>
      """
  }

  // MARK: Scenarios

  /// Only the first scenario is unfolded, because each frame fills a screen.
  private var scenariosSection: Markup {
    let fallback: Markup = """
       This copy of the site lacks those servers, but <code>swift run lab play \(lesson.number)</code> runs your own.
      """
    return """
      <h2 id="watch">Scenarios</h2>
      \(scenarios.enumerated().map { $1.markup(isOpen: $0 == 0, markdown: markdown) })
      <p>To inject your own faults, open
      <a href="\(SiteBar.playground.address)#lesson=\(lesson.number)">free play with this lesson’s servers</a>.\
      \(isLive ? "" : fallback)</p>
      \(challenges)
      """
  }

  // MARK: The solution

  /// The note's account of the code, merged with the files if the checkout has them.
  private var solution: Markup {
    let codeSection = note?.parts.first { $0.title == Note.codeTitle }?.subsections
    guard codeSection != nil || !code.source.files.isEmpty else { return "" }
    var code = code
    code.commentary = Commentary(codeSection?.parts ?? [], about: code.source.files)
    return """
      <h2 id="code">The code</h2>
      \(warning)
      \(code.overview ?? "")
      \(markdown.markup(of: codeSection?.introduction ?? ""))
      \(code.lessonFiles)
      \(code.commentary.otherParts.map { markdown.markup(of: $0.markdown(level: 3)) })
      \(code.commentary.unknownNames.map { markdown.warning("the lesson's code has no `\($0)`") })
      """
  }

  private var warning: Markup {
    guard !code.source.files.isEmpty else {
      return """
        <p class="warning"><strong>Spoilers.</strong> This repository does not include the lesson’s reference solution,
        but the notes below describe it. Read them after you have finished <a href="#lab">the lab</a>.</p>
        """
    }
    let earlier = lesson.prerequisites.isEmpty ? "" : ", and can reveal the solutions to earlier labs"
    let bugs = hasKnownBugs ? " Many passages also list known bugs, all of which the tests catch." : ""
    return """
      <p class="warning"><strong>Spoilers.</strong> The rest of this page is the reference solution. If you plan to do
      <a href="#lab">the lab</a>, come back when your tests pass. Each hole’s solution is folded, but the text and code
      around it explain the approach\(earlier).</p>
      <p>Reader’s mode unfolds the solutions and sets their comments beside the lines. Your browser remembers it for
      every lesson.\(bugs)</p>
      \(ReaderMode.buttons)
      """
  }

  /// The diff between this lesson's server type and that of its last prerequisite that has one.
  private var serverDiff: Markup? {
    // Without a reference solution, the comparison would use the student's files.
    guard lesson.stack.allSatisfy({ checkout.exists($0.sourceFolder) }) else { return nil }
    let earlier = lesson.prerequisites.reversed()
    guard let serverDiff = earlier.lazy.compactMap({ try? ServerComparison(from: $0, to: lesson, in: checkout) }).first
    else {
      return nil
    }
    let names = [serverDiff.earlier, serverDiff.later].map { String($0.split(separator: "/").last ?? "") }
    return """
      <h2 id="step">What changed in the server</h2>
      <p>The diff from <code>\(names[0])</code> to <code>\(names[1])</code>, ignoring comments: \
      \(counted(serverDiff.added, "line")) added, \(serverDiff.removed) removed.</p>
      \(Fold.solution("The diff, which includes solutions", DiffMarkup(lines: serverDiff.lines).markup, id: "diff"))
      """
  }
}
