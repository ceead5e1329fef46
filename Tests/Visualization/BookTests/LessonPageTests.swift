import Console
import Course
import TestTraits
import Testing

@testable import book

/// The page is built from the lesson's note, its explanation in `Notes`.
@Suite("A lesson's page", .deadline)
struct LessonPageTests {
  private static let github = ["GITHUB_SERVER_URL": "https://github.com", "GITHUB_REPOSITORY": "a-school/raft.labs"]

  /// The lesson's page, without its code and scenarios.
  private func html(
    of lesson: Lesson, note: String? = nil, handout: String = "", in repository: Repository? = nil
  ) throws -> String {
    let source = try SourcePage(name: lesson.page, title: "", folder: "Missing", lesson: lesson, in: .repository)
    let code = SourcePageMarkup(source: source, markdown: Markdown(references: References()), level: 3)
    let page = LessonPage(
      lesson: lesson, lessons: Lesson.all, note: note.map { Note(path: lesson.note, text: $0) },
      handout: Note(path: lesson.handout, text: handout), code: code, scenarios: [], isLive: false, challenges: "",
      checkout: .repository,
      repository: repository)
    return page.article.content.text
  }

  @Test("the setup has a clone command only if the repository is known")
  func cloneCommand() throws {
    let page = try html(of: Lesson.all[0], in: Repository(in: Self.github))
    #expect(page.contains("git clone https://github.com/a-school/raft.labs.git\ncd raft.labs\nswift run lab start 1"))
    #expect(try !html(of: Lesson.all[0]).contains("git clone"))
  }

  @Test(
    "an address is not shown if it is incomplete, or has credentials or shell syntax",
    arguments: [
      ("GITHUB_REPOSITORY", ""), ("GITHUB_REPOSITORY", "a/b; ls"), ("GITHUB_SERVER_URL", "https://me:word@github.com"),
    ])
  func malformedAddress(variable: String, value: String) {
    var environment = Self.github
    environment[variable] = value
    #expect(Repository(in: environment) == nil)
  }

  private func document(withSections titles: [String]) -> String { titles.map { "## \($0)\n\nText.\n\n" }.joined() }

  private func sections(of html: String) -> [String] { html.matches(of: /<h2[^>]*>([^<]+)/).map { String($0.1) } }

  @Test(
    "the page follows the note, with the scenarios and the lab after the explanation",
    arguments: [["Common mistakes", "Other systems", "The code"], ["The code"], []])
  func order(ending: [String]) throws {
    let explanation = ["The problem", "The idea", "Why it works"]
    let page = try html(of: Lesson.all[0], note: document(withSections: explanation + ending))
    #expect(sections(of: page) == explanation + ["Scenarios", "Start the lab"] + ending)
  }

  @Test("the handout's problem and idea replace a note that a student repository omits", arguments: Lesson.all)
  func withheldNote(lesson: Lesson) throws {
    let page = try html(of: lesson, handout: Checkout.repository.text(of: lesson.handout))
    #expect(sections(of: page).prefix(4) == ["The problem", "The idea", "Scenarios", "Start the lab"])
  }

  @Test("the table of contents lets a file name wrap between its words")
  func fileNames() {
    let content: Markup = "<h2 id=\"a\">PreVote</h2><h2 id=\"b\">Log+Term.swift</h2><h2 id=\"c\">Questions</h2>"
    let article = Article(name: "a.html", title: "", content: content)
    let page = ArticleLayout(bar: SiteBar(lessons: [], in: .repository), readingOrder: []).page(of: article).html
    #expect(page.contains(">PreVote</a>") && page.contains(">Log+<wbr>Term.swift</a>"))
  }
}
