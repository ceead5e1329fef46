import Console
import Course

/// The reading room: a site that is made from the sources, the notes and the handouts. No page holds a copy that is
/// kept by hand.
struct Book {
  private let checkout: Checkout
  private let lessons: [SourcePage]
  private let tests: [SourcePage]
  private let others: [SourcePage]
  private let notes: [Note]
  private let markdown: Markdown

  /// The folders beside the lessons that are worth reading, and what they are.
  private static let surroundings = [
    ("Vocabulary", "The paper’s words as types"), ("Simulator", "The simulator"), ("Checkers", "The rules in code"),
    ("Linearizability", "The linearizability checker"), ("FileDisk", "A disk"), ("Wire", "The vocabulary in bytes"),
    ("Cluster", "A real server"),
  ]

  init(of checkout: Checkout) throws {
    self.checkout = checkout
    lessons = try Lesson.all.map {
      try SourcePage(name: $0.page, title: $0.title, folder: $0.sourceFolder, lesson: $0, in: checkout)
    }
    tests = try Lesson.all.map {
      let title = "The tests of lesson \($0.number)"
      return try SourcePage(
        name: $0.testPage, title: title, folder: $0.testFolder, lesson: $0, isOfTests: true, in: checkout)
    }
    others = try Self.surroundings.map { folder, title in
      try SourcePage(name: "code-\(folder).html", title: title, folder: Layout.folder(of: folder), in: checkout)
    }
    // Hints and stories have pages of other kinds.
    notes = try checkout.files(in: "Notes", endingIn: ".md").filter {
      !$0.hasPrefix("Hints/") && !$0.hasPrefix("stories/")
    }
    .map { Note(path: "Notes/\($0)", text: try checkout.text(of: "Notes/\($0)")) }.sorted { $0.page < $1.page }
    let addresses = Dictionary(uniqueKeysWithValues: notes.map { ($0.path, $0.page) })
    markdown = Markdown(references: References(of: lessons + others + tests, notes: addresses))
  }

  /// The modules that it shows.
  var modules: [String] { Lesson.all.map(\.name) + Self.surroundings.map(\.0) }

  /// All pages, the first one first.
  func pages() throws -> [SitePage] {
    let breakages = try Lesson.all.map { try Breakages(of: $0, in: checkout) }
    let runs = try RunPages(in: checkout, breakages: breakages)
    let chapters = zip(Lesson.all, zip(lessons, breakages)).map { lesson, parts in
      let code = SourcePageMarkup(room: parts.0, markdown: markdown.about(lesson), breakages: parts.1)
      return LessonPage(
        lesson: lesson, note: notes.first { $0.path == lesson.note }, code: code, stories: runs.stories(of: lesson),
        checkout: checkout
      ).page
    }
    let rooms = (others + tests).map { room in
      let code = SourcePageMarkup(room: room, markdown: markdown)
      let content: Markup = "<h1>\(room.title)</h1>\n\(code.contents)\n\(code.markup())"
      return SitePage(name: room.name, title: room.title, content: content)
    }
    let handouts = try Lesson.all.map { lesson in
      let text = markdown.markup(of: try checkout.text(of: lesson.handout))
      return SitePage(name: lesson.handoutPage, title: lesson.title, lesson: lesson, content: text)
    }
    let articles = notes.filter { $0.lesson == nil }.map { note in
      SitePage(name: note.page, title: note.title, content: markdown.markup(of: note.text))
    }
    let hunts = try Lesson.all.map { try HuntPage(lesson: $0, markdown: markdown, in: checkout).page }
    let rules = RulePage(rules: Rule.all, markdown: markdown, places: Array(zip(lessons, breakages))).page
    return [front, rules] + chapters + articles + rooms + hunts + handouts + runs.pages
  }

  private var front: SitePage {
    FrontPage(notes: notes.filter { $0.lesson == nil }, rooms: others).page
  }
}
