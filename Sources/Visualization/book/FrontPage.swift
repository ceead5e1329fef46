import Console
import Course

/// The book's introduction and table of contents.
struct FrontPage {
  let notes: [Note]
  let sources: [SourcePage]

  var page: SitePage {
    let lessons = Lesson.all.map { lesson -> Markup in
      "<li><a href=\"\(lesson.page)\">\(lesson.title)</a>: \(lesson.teaches)</li>"
    }
    let content: Markup = """
      <div class="opening">
      <div><h1>RaftLabs</h1>
      <p class="lead">Learn Raft one layer at a time. Each lesson builds on earlier ones, and its code is short enough
      to read in one sitting.</p>
      <p>Read <a href="https://raft.github.io/raft.pdf">the Raft paper</a> first, then start with
      <a href="\(Lesson.all[0].page)">lesson 1</a>. Each lesson explains an idea, illustrates it with runs that you can
      step through, and presents the annotated code. The annotations show which rules each function enforces and which
      bugs violate them.</p>
      <ol>\(lessons)</ol>
      <p>Run commands such as <code>swift run lab bugs 1 E01</code> in the root folder of the repository.</p>
      </div>
      \(Layers().markup)
      </div>
      <h2>Supporting code</h2>
      <ul class="columns">\(links(to: sources.map { ($0.name, $0.title) }))</ul>
      <p>Tests by lesson: \(Lesson.all.map { link(to: $0.testPage, "\($0.number)") })</p>
      <h2>Notes</h2>
      <ul class="columns">\(links(to: notes.map { ($0.page, $0.title) }))</ul>
      """
    return SitePage(name: "index.html", title: "RaftLabs", content: content)
  }

  private func links(to pages: [(address: String, title: String)]) -> [Markup] {
    pages.map { "<li>\(link(to: $0.address, $0.title))</li>" }
  }

  private func link(to address: String, _ title: String) -> Markup { "<a href=\"\(address)\">\(title)</a>" }
}
