import Console
import Course

/// The page of a lesson: its idea, its runs, its code, and the step from the lesson before.
struct LessonPage {
  let lesson: Lesson
  let note: Note?
  let code: SourcePageMarkup
  let stories: [RunPages.StoryPage]
  let checkout: Checkout

  private var markdown: Markdown { code.markdown }

  var page: SitePage {
    let title = "Lesson \(lesson.number): \(lesson.title.lowercased())"
    let parts = note?.parts ?? []
    let before = parts.prefix { $0.title != Self.code }
    let ofCode = parts.first { $0.title == Self.code }?.ofFiles
    let after = parts.drop { $0.title != Self.code }.dropFirst()
    let step = self.step
    let others = ofCode?.parts.filter { part in !code.room.files.contains { part.isAbout($0) } } ?? []
    let content: Markup = """
      \(opening(title, hasStep: step != nil))
      <div class="note">\(markdown.markup(of: note?.introduction ?? ""))
      \(before.map { markdown.markup(of: $0.whole) })</div>
      <h2 id="watch">Watch it</h2>
      \(stories.map(markup))
      <h2 id="code">The code</h2>
      <div class="note">\(markdown.markup(of: ofCode?.introduction ?? ""))</div>
      <p>Each comment stands beside what it explains. Below the code is what breaks it: the known bugs of the course,
      each of which the tests notice. An exercise is a part that students write themselves.</p>
      \(code.contents)
      \(code.markup(after: ofCode?.parts ?? []))
      <div class="note">\((others + after).map { markdown.markup(of: $0.whole) })</div>
      \(step ?? "")
      """
    return SitePage(name: lesson.page, title: title, lesson: lesson, content: content)
  }

  /// The part of a note that goes with the code.
  private static let code = "The code"

  private func opening(_ title: String, hasStep: Bool) -> Markup {
    let linkToStep: Markup = hasStep ? "<a href=\"#step\">The step from the lesson before</a>" : ""
    return """
      <div class="opening">
      <div><h1>\(title)</h1>
      <p class="lead">It teaches \(markdown.words(lesson.teaches)).</p>
      <p>Read first, in \(lesson.text.title): \(markdown.words(lesson.reading)).</p>
      <p class="ways"><a href="#watch">Watch it</a> <a href="#code">The code</a> \(linkToStep)
      <a href="\(lesson.testPage)">The tests</a> <a href="\(lesson.huntPage)">Find the bug</a>
      <a href="\(lesson.handoutPage)">Write it yourself</a></p></div>
      \(Layers(lit: lesson).markup)
      </div>
      """
  }

  private func markup(of story: RunPages.StoryPage) -> Markup {
    let title = story.text.lines.first?.title ?? ""
    return """
      <h3>\(markdown.words(title))</h3>
      <iframe src="\(story.page.name)" title="\(title)" loading="lazy"></iframe>
      <p><a href="\(story.page.name)">In a page of its own</a></p>
      <details><summary>The same in words</summary>
      <p>The lines that begin with &gt; are what a person does. t2 is a message of term 2, and 2.5 the entry of term 2
      at index 5. A bar in a log stands after the committed entries.</p>
      \(markdown.markup(of: story.text.lines.dropFirst().joined(separator: "\n")))</details>
      """
  }

  /// What the lesson's server page adds to that of the last lesson before it that has one.
  private var step: Markup? {
    let earlier = Lesson.all.prefix(lesson.number - 1).reversed()
    guard let step = earlier.lazy.compactMap({ try? ServerComparison(from: $0, to: lesson, in: checkout) }).first else {
      return nil
    }
    let names = [step.earlier, step.later].map { String($0.split(separator: "/").last ?? "") }
    return """
      <h2 id="step">The step from the lesson before</h2>
      <p>From <code>\(names[0])</code> to <code>\(names[1])</code>, the code without comments: \
      \(counted(step.added, "line")) added, \(step.removed) removed.</p>
      \(DifferenceMarkup(lines: step.lines).markup)
      """
  }
}
