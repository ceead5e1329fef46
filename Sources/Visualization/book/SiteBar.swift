import Console
import Course

/// A page, or an anchor on a page, with its title.
struct SiteLink {
  let address: String
  let title: String
}

/// The navigation bar at the top of every page, with the search box.
///
/// The markup loads its own style sheet and script, so it works on any page of the site that defines the CSS variables
/// `--page`, `--text`, `--faint` and `--line`.
struct SiteBar {
  static let home = SiteLink(address: "index.html", title: "Home")
  static let tour = SiteLink(address: "tour.html", title: "Tour")
  static let playground = SiteLink(address: "playground.html", title: "Playground")
  static let classroom = SiteLink(address: "code-Classroom.html", title: "Raft in one file")
  static let challenges = SiteLink(address: ChallengesPage.name, title: "Challenges")
  static let questions = SiteLink(address: "note-questions.html", title: "Questions")
  static let rules = SiteLink(address: Rule.page, title: "Rules")
  static let glossary = SiteLink(address: "note-glossary.html", title: "Glossary")

  private let lessons: [Lesson]
  /// A student repository does not have the classroom server.
  private let hasClassroom: Bool
  /// The file name of the page that shows the bar.
  var current: String?

  init(lessons: [Lesson], in checkout: Checkout, current: String? = nil) {
    self.lessons = lessons
    hasClassroom = checkout.exists(Layout.folder(of: "Classroom"))
    self.current = current
  }

  var markup: Markup {
    let items = lessons.map { lesson -> Markup in
      "<li>\(link(SiteLink(address: lesson.page, title: "\(lesson.number). \(lesson.title)")))</li>"
    }
    return """
      <link rel="stylesheet" href="site-bar.css">
      <nav class="site-bar" aria-label="Site">
      <a class="site-name" href="\(Self.home.address)" aria-label="RaftLabs home">RaftLabs</a>
      <div class="site-links">
      \(([Self.tour] + (hasClassroom ? [Self.classroom] : [])).map(link))
      <details class="site-lessons"><summary>Lessons</summary><ul>\(items)</ul></details>
      \([Self.playground, Self.challenges, Self.questions, Self.rules, Self.glossary].map(link))
      </div>
      <div class="site-search" role="search" aria-label="Site">
      <input type="search" placeholder="Search" aria-label="Search the site" role="combobox" aria-expanded="false"
      aria-autocomplete="list" aria-controls="site-results" autocomplete="off" spellcheck="false"
      data-index="\(SearchIndex.file)">
      <div class="site-popup"><div id="site-results" role="listbox" aria-label="Search results" hidden></div>
      <p role="status"></p></div>
      </div>
      </nav>
      <script src="site-bar.js"></script>
      """
  }

  private func link(_ link: SiteLink) -> Markup {
    let attribute: Markup = link.address == current ? " aria-current=\"page\"" : ""
    return "<a href=\"\(link.address)\"\(attribute)>\(link.title)</a>"
  }
}
