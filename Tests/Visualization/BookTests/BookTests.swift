import Checkers
import Console
import Course
import CourseTestSupport
import Testing

@testable import KnownBugs
@testable import book

@Suite("The reading room")
struct BookTests {
  private static let pages = Result { try Book(of: .own).pages() }

  @Test("every link leads to a page of the site, and to a place in it")
  func links() throws {
    let pages = try Self.pages.get()
    #expect(SiteLinks(of: pages).broken == [])
    #expect(pages.first?.name == "index.html")
  }

  @Test("a link that leads nowhere is found")
  func brokenLink() {
    let pages = [SitePage(name: "a.html", html: "<p id=\"here\"><a href=\"#here\"></a><a href=\"b.html\"></a>")]
    #expect(SiteLinks(of: pages).broken == ["a.html links to b.html, which is not in the site"])
  }

  @Test("a lesson's page has its code, the rules that it upholds, what breaks it, and its runs", arguments: Lesson.all)
  func lessons(lesson: Lesson) throws {
    let page = try #require(try Self.pages.get().first { $0.name == lesson.page }).html
    for word in [
      "class=\"passage\"", "Upholds:", "What breaks it:", "<iframe src=\"run-\(lesson.number)-",
      "See the run in which it fails",
    ] {
      #expect(page.contains(word))
    }
    #expect(!page.contains("// hole \(lesson.number)."), "marks are not for readers")
  }

  @Test("each lesson has bugs to find, in several files", arguments: Lesson.all)
  func hunts(lesson: Lesson) throws {
    let hunts = try HuntPage(lesson: lesson, markdown: Markdown(references: References()), in: .own).hunts
    #expect(hunts.count >= 8)
    #expect(Set(hunts.map(\.file)).count > 2)
    #expect(hunts.allSatisfy { $0.text.lines.indices.contains($0.lines.lowerBound - 1) })
  }

  @Test("every rule is on the page of rules")
  func rules() throws {
    let sources = try Checkout.own.sources(in: "Sources/Simulation/Checkers").map(\.text).joined()
    #expect(sources.matches(of: /static let \w+ = Property\(/).count == Property.all.count)
    #expect(Set(Property.all.map(\.name)).count == Property.all.count)
  }

  @Test("a known bug breaks a rule that there is", arguments: Lesson.all)
  func bugs(lesson: Lesson) throws {
    let known = Property.all.map(\.name) + ["Trap"]
    let bugs = try Zoo(lesson: lesson, checkout: .own).bugs().filter { $0.equivalence == nil }
    #expect(bugs.filter { !$0.isNamed(by: known) }.map(\.id) == [])
  }

  @Test("a run that is kept shows a known bug, and how it breaks a rule", arguments: Lesson.all)
  func runs(lesson: Lesson) throws {
    let bugs = try Zoo(lesson: lesson, checkout: .own).bugs().map(\.id)
    let runs = try BrokenRun.all(of: lesson, in: .own)
    #expect(runs.count >= 5)
    #expect(runs.filter { !bugs.contains($0.bug) || !$0.recording.contains("\"is\":\"violation\"") }.map(\.bug) == [])
    #expect(BrokenRun.all(parsing: BrokenRun.text(of: runs)) == runs)
  }
}

@Suite("Annotated files")
struct AnnotatedFileTests {
  private let file = AnnotatedFile(
    path: "Sources/Votes/Vote.swift",
    text: """
      import Vocabulary

      /// A vote.
      struct Vote {
        /// Whether it counts.
        var counts: Bool {
          // hole 1.1: return false
          // Once.
          true
          // end of hole 1.1
        }

        // MARK: Counting

        /// Counts it.
        func count() {}
      }
      """)

  @Test("a comment stands beside the code below it, and marks are left out")
  func passages() {
    #expect(file.passages.map(\.comment) == [["A vote."], ["Whether it counts."], ["Counts it."]])
    #expect(file.passages.map(\.title) == [nil, nil, "Counting"])
    #expect(file.passages[1].code == ["  var counts: Bool {", "    // Once.", "    true", "  }"])
    #expect(file.passages[1].holes == ["1.1"])
    #expect(file.passages[1].lines == 6..<12)
    #expect(file.passages.map(\.declaration) == ["Vote", "counts", "count"])
  }
}
