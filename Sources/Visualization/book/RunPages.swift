import Console
import Course
import LessonPlaygrounds

/// Pages in which a reader walks through a run: the stories of `Notes/stories`, played by the lessons' servers, and the
/// runs in which known bugs break a rule.
struct RunPages {
  struct StoryPage {
    let lesson: Int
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
    stories = try checkout.files(below: "Notes/stories").filter { $0.hasSuffix(".md") }.sorted().compactMap { path in
      let text = try checkout.text(of: path)
      guard let story = Story(text) else { return nil }
      let played = try story.run()
      let name = path.split(separator: "/").last?.dropLast(".md".count) ?? ""
      let title = Note(path: path, text: text).title
      return StoryPage(lesson: story.lesson, text: text, page: try page("run-\(name).html", title, played.recording))
    }
    broken = try breakages.flatMap { lesson in
      try lesson.runs.compactMap { bug, recording in
        try lesson.page(of: bug).map { try page($0, "\(bug.id): \(bug.name)", recording) }
      }
    }
    viewer = try ViewerPage.files(in: checkout).map { SitePage(name: $0.name, html: $0.text) }
  }

  var pages: [SitePage] { stories.map(\.page) + broken + viewer }

  func stories(of lesson: Lesson) -> [StoryPage] { stories.filter { $0.lesson == lesson.number } }
}
