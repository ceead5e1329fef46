import Course
import TestTraits
import Testing

@testable import book

@Suite("Relative links on the website", .deadline)
struct LinkTests {
  private static let documents: [String: References.Document] = [
    "Notes/reference/host.md": References.Document(page: "note-host.html", anchors: ["a-hosts-job": "a-host-s-job"]),
    "Notes/1-leader-election.md": References.Document(page: "lesson-1.html"),
    "Labs/1-LeaderElection/README.md": References.Document(page: "handout-1.html", anchors: ["debugging": "debugging"]),
    "Labs/2-LogReplication/README.md": References.Document(page: "handout-2.html"),
  ]

  private static let targets: [(origin: String, target: String, address: String?)] = [
    ("Notes/guides/swift.md", "../reference/host.md", "note-host.html"),
    ("Notes/guides/swift.md", "../reference/host.md#a-hosts-job", "note-host.html#a-host-s-job"),
    ("Notes/guides/swift.md", "../reference/host.md#missing", "note-host.html"),
    ("Notes/guides/swift.md", "../../Labs/1-LeaderElection/README.md#debugging", "handout-1.html#debugging"),
    ("Notes/reference/host.md", "#a-hosts-job", "note-host.html#a-host-s-job"),
    ("Notes/reference/pages.md", "./host.md", "note-host.html"),
    ("Labs/1-LeaderElection/README.md", "../2-LogReplication/README.md", "handout-2.html"),
    ("Notes/guides/swift.md", "https://a.b/c.md#d", "https://a.b/c.md#d"),
    ("Notes/guides/swift.md", "../README.md", nil),
    ("Notes/guides/swift.md", "../Hints/1-leader-election.md", nil),
    ("Notes/guides/swift.md", "host.md", nil),
    ("Notes/guides/swift.md", "../stories", nil),
    ("Notes/guides/swift.md", "../../../Notes/reference/host.md", nil),
  ]

  private let references = References(of: [], documents: LinkTests.documents)

  @Test("a link is resolved relative to the file that contains it")
  func resolves() {
    for (origin, target, address) in Self.targets {
      #expect(references.address(of: target, from: origin) == address, "\(target) in \(origin)")
    }
  }

  @Test("a file without a page is linked in the repository or named, and a missing one is reported")
  func unpublishedFiles() {
    var references = references
    references.checkout = .repository
    func html(_ text: String) -> String { Markdown(references: references).at("Notes/a.md").inlineMarkup(text).text }
    #expect(html("[it](../Package.swift)") == "it (<code>Package.swift</code> in the repository)")
    references.repository = Repository(in: ["GITHUB_SERVER_URL": "https://a.b", "GITHUB_REPOSITORY": "c/d"])
    #expect(html("[it](../Package.swift)") == "<a href=\"https://a.b/c/d/blob/HEAD/Package.swift\">it</a>")
    let page = SitePage(name: "a.html", html: html("[it](<b>.md)"))
    #expect(page.html.hasPrefix("it (<code>&lt;b&gt;.md</code>)"))
    #expect(SiteLinks(of: [page]).warnings == ["Notes/a.md: the link to <b>.md leads to no file"])
  }

  @Test("a heading in a scenario leads to the next step, and a block without commands is no step")
  func scenarioSteps() {
    let text = "# S\n## One\n```\n> a\n```\n```\n> b\n```\n```\ntext\n```\n## Step three\n```\n> c\n```\n"
    let expected = ["one": "scenario=s&step=1", "step-three": "scenario=s&step=3"]
    #expect(Note(path: "Notes/stories/s.md", text: text).stepAnchors == expected)
  }

  @Test("links are not nested")
  func nestedLinks() {
    let markdown = Markdown(references: references).at("Notes/reference/pages.md")
    #expect(markdown.inlineMarkup("[`host.md`](host.md)").text == "<a href=\"note-host.html\"><code>host.md</code></a>")
  }

  @Test("in a comparison table, only the names in this course's column are linked")
  func otherSystemsNames() {
    let table = "| etcd | RaftLabs |\n| --- | --- |\n| `host.md` | `host.md` |"
    let html = Markdown(references: references).markup(of: table).text
    #expect(html.contains("<td><code>host.md</code></td>\n<td><code><a href=\"note-host.html\">"))
  }

  @Test("a file name in a code span is linked only if it is unambiguous")
  func ambiguousName() {
    #expect(references.address(quoting: "README.md", in: nil) == nil)
    #expect(references.address(quoting: "Labs/2-LogReplication/README.md", in: nil) == "handout-2.html")
  }

  @Test("GitHub's heading anchors are mapped to the website's, ignoring code blocks")
  func headings() {
    let note = Note(path: "Notes/guides/a.md", text: "# Title\n\n## A server's folder\n\n```\n# comment\n```\n")
    let expected = ["title": "title", "a-servers-folder": "a-server-s-folder"]
    #expect(note.anchors(files: []) == expected)
  }

  @Test("in a lesson's note, a section about a file is mapped to that file's code")
  func lessonHeadings() {
    let text = "# Lesson 1\n\n## The idea\n\n## The code\n\n### `Vote.swift`: votes\n\n### Limits\n"
    let note = Note(path: Lesson.all[0].note, text: text)
    let file = AnnotatedFile(path: "Sources/Vote.swift", text: "struct Vote {}")
    let expected = ["the-idea": "the-idea", "the-code": "code", "voteswift-votes": file.anchor, "limits": "limits"]
    #expect(note.anchors(files: [file]) == expected)
  }
}
