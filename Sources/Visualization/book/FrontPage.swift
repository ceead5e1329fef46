import Console
import Course

/// The first page: where to begin, and what there is.
struct FrontPage {
  let notes: [Note]
  let rooms: [SourcePage]

  var page: SitePage {
    let lessons = Lesson.all.map { lesson -> Markup in
      "<li><a href=\"\(lesson.page)\">\(lesson.title)</a>: \(lesson.teaches)</li>"
    }
    let content: Markup = """
      <div class="opening">
      <div><h1>The reading room</h1>
      <p class="lead">Raft, one layer at a time: each lesson adds one idea to the lesson before it, in code that is
      short enough to read in one sitting.</p>
      <p>Have you read <a href="https://raft.github.io/raft.pdf">the paper</a>? Then begin with
      <a href="\(Lesson.all[0].page)">lesson 1</a>. Each lesson explains its idea, plays the paper’s figures in the
      page, and shows its code with the comments beside it: which rule of the paper each function upholds, and what
      breaks without it.</p>
      <ol>\(lessons)</ol>
      <p>Commands, such as <code>swift run lab bugs 1 E01</code>, are for the folder with the course’s package.</p>
      </div>
      \(Layers().markup)
      </div>
      <h2>Around the lessons</h2>
      <ul class="columns">\(links(to: rooms.map { ($0.name, $0.title) }))</ul>
      <p>The tests of lesson \(Lesson.all.map { link(to: $0.testPage, "\($0.number)") })</p>
      <h2>Notes</h2>
      <ul class="columns">\(links(to: notes.map { ($0.page, $0.title) }))</ul>
      """
    return SitePage(name: "index.html", title: "The reading room", content: content)
  }

  private func links(to pages: [(address: String, title: String)]) -> [Markup] {
    pages.map { "<li>\(link(to: $0.address, $0.title))</li>" }
  }

  private func link(to address: String, _ title: String) -> Markup { "<a href=\"\(address)\">\(title)</a>" }
}
