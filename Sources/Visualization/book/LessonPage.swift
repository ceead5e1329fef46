import Console
import Course

/// A lesson's page: its note, its stories, its annotated code, and a diff against the previous lesson.
struct LessonPage {
  let lesson: Lesson
  /// All lessons of the site.
  let lessons: [Lesson]
  let note: Note?
  let code: SourcePageMarkup
  let stories: [RunPages.StoryPage]
  let checkout: Checkout

  private var markdown: Markdown { code.markdown }
  private var hasKnownBugs: Bool { code.breakages?.isEmpty == false }

  var article: Article {
    let title = "Lesson \(lesson.number): \(lesson.title.lowercased())"
    let parts = note?.parts ?? []
    let before = parts.prefix { $0.title != Note.codeTitle }
    let ofCode = parts.first { $0.title == Note.codeTitle }?.ofFiles
    let after = parts.drop { $0.title != Note.codeTitle }.dropFirst()
    let others = ofCode?.parts.filter { part in !code.source.files.contains { part.isAbout($0) } } ?? []
    let content: Markup = """
      \(opening(title))
      \(markdown.markup(of: note?.introduction ?? ""))
      \(before.map { markdown.markup(of: $0.whole(level: 2)) })
      <h2 id="watch">Scenarios</h2>
      \(stories.map(markup))
      <h2 id="code">The code</h2>
      \(legend)
      \(markdown.markup(of: ofCode?.introduction ?? ""))
      \(code.markup(after: ofCode?.parts ?? []))
      \(others.map { markdown.markup(of: $0.whole(level: 3)) })
      \(after.map { markdown.markup(of: $0.whole(level: 2)) })
      \(step ?? "")
      """
    return Article(name: lesson.page, title: title, content: content)
  }

  /// Explains how the code is presented, or why it is absent.
  private var legend: Markup {
    guard !code.source.files.isEmpty else {
      return """
        <p>This repository does not include the lesson’s reference solution. The notes below describe its design, so
        read them after you have finished <a href="\(lesson.handoutPage)">the lab</a>.</p>
        """
    }
    let bugs = hasKnownBugs ? " Below a passage you can expand its known bugs, all of which the tests catch." : ""
    return """
      <p>Comments appear above the code that they explain.\(bugs) Passages labeled “exercise” are the ones that
      students write in the lab.</p>
      """
  }

  private func opening(_ title: String) -> Markup {
    let hunt: Markup = hasKnownBugs ? "<a href=\"\(lesson.huntPage)\">Find the bug</a>" : ""
    return """
      <div class="opening">
      <div><h1>\(title)</h1>
      <p class="lead">\(markdown.words(lesson.teaches)).</p>
      <p>Background reading in \(lesson.text.title): \(markdown.words(lesson.reading)).</p>
      <p class="ways"><a href="\(lesson.handoutPage)">Write it yourself</a> <a href="\(lesson.testPage)">The tests</a>
      \(hunt)</p></div>
      \(Layers(lessons: lessons, lit: lesson).markup)
      </div>
      """
  }

  private func markup(of story: RunPages.StoryPage) -> Markup {
    let title = story.text.lines.first?.title ?? ""
    return """
      <h3 id="scenario-\(title.anchor)">\(markdown.words(title))</h3>
      <iframe src="\(story.page.name)" title="\(title)" loading="lazy"></iframe>
      <p><a href="\(story.page.name)">Open this scenario in its own page</a></p>
      <details><summary>Annotated transcript</summary>
      <p>Lines that begin with &gt; are commands. The prefix t2 marks a message from term 2, and 2.5 is the entry with
      term 2 at index 5. In a log, a vertical bar follows the last committed entry.</p>
      \(markdown.at(story.path).markup(of: story.text.lines.dropFirst().joined(separator: "\n")))</details>
      """
  }

  /// The diff between this lesson's server type and that of its last prerequisite that has one.
  private var step: Markup? {
    // Without a reference solution, the comparison would use the student's files.
    guard lesson.stack.allSatisfy({ checkout.exists($0.sourceFolder) }) else { return nil }
    let earlier = lesson.prerequisites.reversed()
    guard let step = earlier.lazy.compactMap({ try? ServerComparison(from: $0, to: lesson, in: checkout) }).first else {
      return nil
    }
    let names = [step.earlier, step.later].map { String($0.split(separator: "/").last ?? "") }
    return """
      <h2 id="step">What changed in the server</h2>
      <p>The diff from <code>\(names[0])</code> to <code>\(names[1])</code>, ignoring comments: \
      \(counted(step.added, "line")) added, \(step.removed) removed.</p>
      \(DifferenceMarkup(lines: step.lines).markup)
      """
  }
}
