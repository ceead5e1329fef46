import Console
import Course

/// The site's front page, with a running cluster and the ways into the course, and the page that lists all others.
struct FrontPage {
  /// The notes for one audience.
  struct Group {
    let title: String?
    let articles: [Article]
  }

  /// The page of the chapter that precedes the lessons.
  static let foundations = "note-foundations.html"
  static let contentsLink = SiteLink(address: "contents.html", title: "All guides and references")

  let lessons: [Lesson]
  let groups: [Group]
  let sources: [SourcePage]
  let checkout: Checkout
  let repository: Repository?

  var article: Article {
    let chapters = lessons.map { lesson -> Markup in
      "<li><a href=\"\(lesson.page)\">\(lesson.title)</a>: \(lesson.teaches)</li>"
    }
    let pages = Set(groups.flatMap(\.articles).map(\.name) + sources.map(\.name))
    let foundations: Markup =
      pages.contains(Self.foundations) ? "\(link(to: Self.foundations, "the foundations")) and " : ""
    let reading: Markup = """
      <p>To study a finished Raft instead, watch <a href="code-Classroom.html">Raft in one file</a> run, look up
      <a href="note-figure-2.html">where each of its rules is implemented</a>, and then
      <a href="note-walkthrough.html">follow a write and a read through the code</a>. These pages reveal solutions.</p>
      """
    let course: Markup = """
      <h2>The course</h2>
      <p>You build Raft in Swift, one layer at a time. Each lesson explains an idea, shows it in scenarios that you can
      step through, and has a lab in which you write the code until the tests pass.</p>
      <p>Start with <a href="tour.html">the tour</a>, then read \(foundations)\
      <a href="\(Lesson.all[0].page)">lesson 1</a>. Each lesson names what to read with it, usually a few sections of
      <a href="https://raft.github.io/raft.pdf">the Raft paper</a>, such as §5.2.</p>
      <ol>\(chapters)</ol>
      \(pages.isSuperset(of: ["code-Classroom.html", "note-figure-2.html", "note-walkthrough.html"]) ? reading : "")
      """
    let content: Markup = """
      <section class="hero">
      <h1>Learn Raft by watching it, then building it</h1>
      <p class="lead">Raft lets a group of computers keep the same data, even when some of them fail.</p>
      <p class="actions"><a class="button primary" href="tour.html">Take the three-minute tour</a>
      <a class="button" href="playground.html">Break a cluster yourself</a>
      <a class="button" href="\(ChallengesPage.name)">Solve a challenge</a></p>
      <iframe src="overview.html" title="Five servers elect a leader and survive its crash"></iframe>
      </section>
      \(LayerDiagram(lessons: lessons).markup(beside: course))
      <h2 id="start">Get started</h2>
      \(LabSetup.first(of: lessons, in: checkout, from: repository).markup)
      <h2>More</h2>
      <ul>\(links(to: more))</ul>
      """
    return Article(name: "index.html", title: "RaftLabs", content: content)
  }

  var contents: Article {
    let content: Markup = """
      <h1>\(Self.contentsLink.title)</h1>
      <div class="groups">\(groups.map(markup))</div>
      <h2>Supporting code</h2>
      <ul class="columns">\(links(to: sources.map { ($0.name, $0.title) }))</ul>
      <p>Tests by lesson: \(lessons.map { link(to: $0.testPage, "\($0.number)") })</p>
      """
    return Article(name: Self.contentsLink.address, title: Self.contentsLink.title, content: content)
  }

  /// The first guide for each audience that the site has, and the list of all others.
  private var more: [(address: String, title: String)] {
    let names = ["questions", "students", "teaching", "state-machine"].map { "note-\($0).html" }
    let articles = names.compactMap { name in groups.flatMap(\.articles).first { $0.name == name } }
    return articles.map { ($0.name, $0.title) } + [(Self.contentsLink.address, Self.contentsLink.title)]
  }

  private func markup(of group: Group) -> Markup {
    let heading: Markup = group.title.map { "<h3>\($0)</h3>" } ?? ""
    return "<div>\(heading)<ul>\(links(to: group.articles.map { ($0.name, $0.title) }))</ul></div>"
  }

  private func links(to pages: [(address: String, title: String)]) -> [Markup] {
    pages.map { "<li>\(link(to: $0.address, $0.title))</li>" }
  }

  private func link(to address: String, _ title: String) -> Markup { "<a href=\"\(address)\">\(title)</a>" }
}
