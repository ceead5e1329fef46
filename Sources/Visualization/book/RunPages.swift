import Console
import Course
import LessonPlaygrounds

/// The viewer pages in the book: a run of each story in `Notes/stories`, and the recorded runs in which a known bug
/// violates a rule.
struct RunPages {
  struct StoryPage {
    let lesson: Int
    let path: String
    let text: String
    let page: SitePage
  }

  private let stories: [StoryPage]
  private let broken: [SitePage]
  private let viewer: [SitePage]

  init(in checkout: Checkout, breakages: [Breakages]) throws {
    func page(_ name: String, _ title: String, _ recording: String) throws -> SitePage {
      let html = try ViewerPage(title: title, content: .run(recording)).html(in: checkout, viewer: .beside)
      return SitePage(name: name, html: html)
    }
    stories = try Self.readStories(in: checkout).map { note, story in
      let html = try page(note.runPage, note.title, story.run().recording)
      return StoryPage(lesson: story.lesson, path: note.path, text: note.text, page: html)
    }
    broken = try breakages.flatMap { lesson in
      try lesson.runs.compactMap { bug, recording in
        try lesson.page(of: bug).map { try page($0, "\(bug.id): \(bug.name)", recording) }
      }
    }
    viewer = try ViewerPage.files(in: checkout).map { SitePage(name: $0.name, html: $0.text) }
  }

  /// Reads the stories in `Notes/stories`, sorted by path.
  static func readStories(in checkout: Checkout) throws -> [(note: Note, story: Story)] {
    var stories: [(note: Note, story: Story)] = []
    for path in checkout.files(below: "Notes/stories").sorted() where path.hasSuffix(".md") {
      let text = try checkout.text(of: path)
      if let story = Story(text) { stories.append((note: Note(path: path, text: text), story: story)) }
    }
    return stories
  }

  var pages: [SitePage] { stories.map(\.page) + broken + viewer }

  func stories(of lesson: Lesson) -> [StoryPage] { stories.filter { $0.lesson == lesson.number } }
}
