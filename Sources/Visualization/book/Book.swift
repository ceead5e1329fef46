import Console
import Course

/// The course as a website, generated entirely from the sources, the notes and the handouts.
struct Book {
  private let checkout: Checkout
  private let lessons: [SourcePage]
  private let tests: [SourcePage]
  private let others: [SourcePage]
  private let notes: [Note]
  private let handouts: [Note]
  private let markdown: Markdown

  /// The modules other than the lessons that get a page, with the pages' titles.
  private static let surroundings = [
    ("Vocabulary", "Core types"), ("Simulator", "The simulator"), ("Checkers", "The rule checkers"),
    ("Linearizability", "The linearizability checker"), ("FileDisk", "File storage"), ("Wire", "The wire format"),
    ("Cluster", "The networked server"),
  ]

  /// The note that lists the rules. `RulePage` has the same content, so links to the note lead there.
  private static let rulesNote = "Notes/reference/rules.md"

  init(of checkout: Checkout) throws {
    self.checkout = checkout
    lessons = try Lesson.all.map {
      try SourcePage(name: $0.page, title: $0.title, folder: $0.sourceFolder, lesson: $0, in: checkout)
    }
    tests = try Lesson.all.map {
      let title = "Lesson \($0.number) tests"
      return try SourcePage(
        name: $0.testPage, title: title, folder: $0.testFolder, lesson: $0, isOfTests: true, in: checkout)
    }
    others = try Self.surroundings.map { folder, title in
      try SourcePage(name: "code-\(folder).html", title: title, folder: Layout.folder(of: folder), in: checkout)
    }
    // The front page replaces the index, hints are not published, and `RunPages` publishes the stories.
    let paths = checkout.files(in: "Notes", endingIn: ".md")
      .filter { $0 != "README.md" && !$0.hasPrefix("Hints/") && !$0.hasPrefix("stories/") }
      .map { "Notes/\($0)" }
    notes = try paths.filter { $0 != Self.rulesNote }
      .map { Note(path: $0, text: try checkout.text(of: $0)) }.sorted { $0.page < $1.page }
    handouts = try Lesson.all.map { Note(path: $0.handout, text: try checkout.text(of: $0.handout)) }

    var documents: [String: References.Document] = [Self.rulesNote: References.Document(page: Rule.page)]
    for note in notes {
      let files = lessons.first(where: { $0.name == note.page })?.files ?? []
      documents[note.path] = References.Document(page: note.page, anchors: note.anchors(files: files))
    }
    for (lesson, handout) in zip(Lesson.all, handouts) {
      documents[handout.path] = References.Document(page: lesson.handoutPage, anchors: handout.anchors(files: []))
    }
    for (note, _) in try RunPages.readStories(in: checkout) {
      documents[note.path] = References.Document(page: note.runPage)
    }
    markdown = Markdown(references: References(of: lessons + others + tests, documents: documents))
  }

  /// The modules whose source code the book shows.
  var modules: [String] { Lesson.all.map(\.name) + Self.surroundings.map(\.0) }

  /// Returns all pages, starting with the front page.
  func pages() throws -> [SitePage] {
    let breakages = try Lesson.all.map { try Breakages(of: $0, in: checkout) }
    let runs = try RunPages(in: checkout, breakages: breakages)
    let chapters = zip(Lesson.all, zip(lessons, breakages)).map { lesson, parts in
      let code = SourcePageMarkup(
        source: parts.0, markdown: markdown.about(lesson).at(lesson.note), breakages: parts.1)
      return LessonPage(
        lesson: lesson, note: notes.first { $0.path == lesson.note }, code: code, stories: runs.stories(of: lesson),
        checkout: checkout
      ).page
    }
    let sources = (others + tests).map { source in
      let code = SourcePageMarkup(source: source, markdown: markdown)
      let content: Markup = "<h1>\(source.title)</h1>\n\(code.contents)\n\(code.markup())"
      return SitePage(name: source.name, title: source.title, content: content)
    }
    let handoutPages = zip(Lesson.all, handouts).map { lesson, handout in
      let text = markdown.at(handout.path).markup(of: handout.text)
      return SitePage(name: lesson.handoutPage, title: lesson.title, lesson: lesson, content: text)
    }
    let articles = notes.filter { $0.lesson == nil }.map { note in
      SitePage(name: note.page, title: note.title, content: markdown.at(note.path).markup(of: note.text))
    }
    let hunts = try Lesson.all.map { try HuntPage(lesson: $0, markdown: markdown, in: checkout).page }
    let rules = RulePage(rules: Rule.all, markdown: markdown, places: Array(zip(lessons, breakages))).page
    return [front, rules] + chapters + articles + sources + hunts + handoutPages + runs.pages
  }

  private var front: SitePage {
    FrontPage(notes: notes.filter { $0.lesson == nil }, sources: others).page
  }
}
