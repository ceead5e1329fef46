import Checkers
import Console
import Course
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import KnownBugs
@testable import book

/// The book is the website that `lab book` generates, and its notes are the pages made from the files in `Notes`.
///
/// The tests are serialized, because concurrent ones would block their threads until the pages are generated.
@Suite("The book", .deadline, .serialized)
struct BookTests {
  static let challenges = Result { try Book(of: .repository).challengeFiles.map(\.challenge) }
  private static let pages = Result { try Book(of: .repository).pages() }

  private func html(of name: String) throws -> String {
    try #require(try Self.pages.get().first { $0.name == name }).html
  }

  @Test("every link points to an existing page, anchor or declaration, and every quotation matches the source")
  func links() throws {
    let pages = try Self.pages.get()
    let links = SiteLinks(of: pages)
    #expect(links.broken + links.warnings == [])
    #expect(pages.first?.name == "index.html")
  }

  @Test(
    "each section of Figure 2 and of the walkthrough quotes code, and has the expected links",
    arguments: [
      ("figure-2", ["code-Classroom.html#", #"lesson-\d.html\?reader#sources"#, "tests-\\d.html#", "lesson.*#bug-"]),
      ("walkthrough", ["run-8-write-and-read.html#scenario=8-write-and-read&amp;step=\\d+&amp;code=[A-Z]"]),
    ])
  func annotatedNotes(name: String, linkPatterns: [String]) throws {
    let sections = try html(of: "note-\(name).html").components(separatedBy: "<h3").dropFirst()
    #expect(sections.count > 10)
    for section in sections {
      #expect(try linkPatterns.filter { try !section.contains(Regex("href=\"" + $0)) } == [], "\(section.prefix(60))")
      let codeBlockCount = section.byteRanges(of: "<pre>").count
      let excerptCount = section.byteRanges(of: "class=\"excerpt\"").count
      #expect(codeBlockCount > 0 && codeBlockCount == excerptCount, "\(section.prefix(60))")
    }
  }

  @Test("a function links to a scenario that executes it, which has only its own code, behind a warning")
  func executedCode() throws {
    let link = /href="run-2-[\w-]+.html#scenario=2-[\w-]+&amp;code=Replication.swift:\d+"[^>]*>Watch <code>(.*?)</
    #expect(try html(of: "lesson-2.html").matches(of: link).contains { $0.1 == "Replication.commitIndex" })
    #expect(try html(of: "lesson-4.html").containsBytes("code=Log%2BCompaction.swift:"))
    let page = try html(of: "run-1-split-vote.html")
    #expect(page.containsBytes("Spoilers: the code solves lab 1.") && !page.containsBytes("Replication.swift"))
    #expect(try html(of: "run-8-write-and-read.html").containsBytes("note-walkthrough.html"))
    #expect(try !html(of: "playground.html").containsBytes("Election.swift"))
  }

  @Test("the home page and the lessons link to the challenges, and those to their rules and their code")
  func challengeLinks() throws {
    for name in ["index.html"] + Lesson.all.map(\.page) {
      #expect(try html(of: name).containsBytes("\"challenges.html\""))
    }
    #expect(try html(of: "lesson-2.html").containsBytes("challenges.html#2-figure-8"))
    let list = try html(of: "challenges.html")
    #expect(list.containsBytes("need live servers") && !list.containsBytes("#challenge="))
    let texts = try Self.challenges.get().map { SitePage(name: $0.name, html: $0.sections.values.joined()) }
    #expect(texts.allSatisfy { $0.html.containsBytes("rules.html#") && $0.html.containsBytes("href=\"lesson-") })
    #expect(try SiteLinks(of: Self.pages.get() + texts).broken == [])
  }

  @Test("the index and the answer keys are not published, and the rules are published once")
  func omittedNotes() throws {
    let names = try Self.pages.get().map(\.name)
    #expect(!names.contains("note-README.html"))
    #expect(!names.contains("note-rules.html"))
    #expect(names.contains("rules.html"))
    #expect(names.contains("note-host.html"))
    #expect(try !Self.pages.get().contains { $0.html.containsBytes("Answers for lab") })
    #expect(Set(names).count == names.count)
  }

  @Test("a handout links to the book's pages for notes, scenarios and other handouts")
  func handoutLinks() throws {
    let handouts = try Self.pages.get().filter { $0.name.hasPrefix("handout-") }.map(\.html).joined()
    for address in ["note-swift.html", "run-1-split-vote.html", "handout-1.html#debugging"] {
      #expect(handouts.contains("<a href=\"\(address)\">"), "\(address)")
    }
  }

  @Test("a link that is labeled with a test's name leads to that test, like the name by itself")
  func testLinks() throws {
    let page = try html(of: "lesson-2.html")
    let linked = try #require(page.firstMatch(of: /<a href="([^"]+)"><code>Receiver\/old<\/code>/)).1
    #expect(page.contains("<code><a href=\"\(linked)\">Receiver/old</a>"))
  }

  @Test("a member's name in prose, and a test's call of a shared scenario, lead to their code")
  func memberLinks() throws {
    let link = try #require(html(of: "lesson-7.html").firstMatch(of: /lesson-5.html#([^"]+)">\w+.mayStartElection/)).1
    let target = try html(of: "lesson-5.html").components(separatedBy: "id=\"\(link)\"")[1]
    #expect(target.firstMatch(of: /func<\/b> (\w+)/)?.1 == "mayStartElection")
    #expect(try html(of: "tests-2.html").containsBytes(">.upToDateCandidate</a>"))
  }

  @Test("the next links lead from the foundations through every article, and the previous links lead back")
  func readingOrder() throws {
    func neighbor(_ relation: String, of name: String) throws -> String? {
      let html = try html(of: name)
      return html.byteRanges(of: "<a rel=\"\(relation)\" href=\"").first
        .map { String(html[$0.upperBound...].prefix { $0 != "\"" }) }
    }
    #expect(try neighbor("next", of: "index.html") == "tour.html")
    var order = ["tour.html"]
    var next: String? = "note-foundations.html"
    while let name = next, !order.contains(name) {
      #expect(try neighbor("prev", of: name) == order.last)
      order.append(name)
      next = try neighbor("next", of: name)
    }
    #expect(order[2...6] == ["lesson-1.html", "handout-1.html", "tests-1.html", "hunt-1.html", "lesson-2.html"])
    let articles = try Self.pages.get().filter { $0.html.containsBytes("src=\"article.js\"") }.map(\.name)
    #expect(Set(articles).subtracting(order) == ["index.html", "contents.html"])
  }

  @Test("the search index has pages, headings, rules, glossary entries, types and functions, and its links work")
  func searchIndex() throws {
    let json = try html(of: SearchIndex.file).drop { $0 != "[" }.dropLast(" }));\n".count)
    let pages = try JSONDecoder().decode([SearchIndex.Page].self, from: Data(json.utf8))
    let sections = pages.flatMap(\.sections)
    // An item is an array of an anchor suffix, a text and an optional title.
    let names = sections.flatMap(\.items).compactMap { $0.dropFirst(2).first }
    let titles = Set(pages.map(\.title) + sections.map(\.title) + names)
    let expected = [
      "Lesson 3: persistence", "Raft's terms", "Election Safety", "split vote", "Progress", "startElection",
    ]
    #expect(expected.filter { !titles.contains($0) } == [])
    #expect(Set(SearchIndex.introductions + SearchIndex.learnersNotes).subtracting(pages.map(\.address)) == [])

    var links = ""
    for page in pages {
      for section in page.sections {
        for id in [section.id] + section.items.map({ section.id + $0[0] }) where !id.isEmpty {
          links += "<a href=\"\(page.address)#\(id)\">"
        }
      }
    }
    #expect(SiteLinks(of: try Self.pages.get() + [SitePage(name: "links.html", html: links)]).broken == [])
  }

  @Test("a scenario that motivates a lesson opens that lesson's page, if the site has it")
  func motivatingScenarios() throws {
    func scenarioPages(of number: Int, among lessons: [Lesson]) throws -> [String] {
      try RunPages(in: .repository, lessons: lessons, bugIndexes: [], servers: nil).scenarios(
        of: Lesson.all[number - 1]
      )
      .map(\.page.name)
    }
    #expect(try scenarioPages(of: 4, among: Lesson.all) == ["run-3-growing-log.html", "run-4-slow-snapshot.html"])
    #expect(try scenarioPages(of: 3, among: Lesson.all) == ["run-3-torn-write.html"])
    #expect(try scenarioPages(of: 3, among: Array(Lesson.all.prefix(3))).contains("run-3-growing-log.html"))
  }

  /// Live servers are the reference servers, compiled to WebAssembly so that they run in the browser.
  @Test("the playground gets the live servers, and so does a scenario that has no recording")
  func liveServers() throws {
    try withCheckout(of: []) { checkout in
      let recordedScenario = "\(ScenarioFile.folder)/1-split-vote.md"
      let viewerFiles = Checkout.repository.files(below: Layout.folder(of: "Viewer"))
      for file in viewerFiles + [recordedScenario, ScenarioFile.recordingPath(of: recordedScenario)] {
        try checkout.write(Checkout.repository.text(of: file), to: file)
      }
      try checkout.write("# Mine\n\nLesson 1, 3 servers, seed 1.\n", to: "\(ScenarioFile.folder)/1-mine.md")
      let servers = LiveServers(module: Data([0]), lessons: [Lesson.all[0]])
      let pages = try RunPages(in: checkout, lessons: Lesson.all, bugIndexes: [], servers: servers).pages
      #expect(pages.filter { $0.html.contains("\"module\":") }.map(\.name) == ["run-1-mine.html", "playground.html"])
    }
  }

  @Test("a broken link is detected")
  func brokenLink() {
    let pages = [SitePage(name: "a.html", html: "<p id=\"here\"><a href=\"#here\"></a><a href=\"b.html\"></a>")]
    #expect(SiteLinks(of: pages).broken == ["a.html links to b.html, which is not in the site"])
  }

  @Test("a lesson's page has its code, rules, known bugs and runs, and the solution comes last", arguments: Lesson.all)
  func lessonPage(lesson: Lesson) throws {
    let page = try #require(try Self.pages.get().first { $0.name == lesson.page }).html
    for expectedText in [
      "class=\"passage\"", "Enforces:", "<summary>Show ", "<iframe src=\"run-\(lesson.number)-",
      "View a failing run",
    ] {
      #expect(page.contains(expectedText))
    }
    #expect(!page.contains("// hole \(lesson.number)."), "hole markers must be omitted")
    let expectedOrder = [
      "id=\"the-problem\"", "id=\"the-idea\"", "id=\"watch\"", "playground.html#lesson=\(lesson.number)",
      "lab start \(lesson.number)", "id=\"common-mistakes\"", "id=\"questions\"", "class=\"warning\"",
      "The \(lesson.name) module", "Known limits:", "class=\"passage\"", "class=\"solution\"",
    ]
    let offsets = try expectedOrder.map { text in try #require(page.byteRanges(of: text).first, "\(text)").lowerBound }
    #expect(offsets == offsets.sorted())
  }

  @Test(
    "each lesson has bugs to find in several files, and runs whose titles do not name them",
    arguments: TestSize.choose(quick: Lesson.all.suffix(2), full: Lesson.all[...]))
  func hunts(lesson: Lesson) throws {
    let bugIndex = try KnownBugIndex(of: lesson, in: .repository)
    let markdown = Markdown(references: References())
    // A hunt is an exercise in which the reader picks the faulty line of an excerpt.
    let hunts = try HuntPage(lesson: lesson, bugIndex: bugIndex, markdown: markdown, in: .repository).hunts
    #expect(hunts.count >= 8)
    #expect(Set(hunts.map(\.file)).count > 2)
    #expect(hunts.allSatisfy { $0.text.lines.indices.contains($0.lines.lowerBound - 1) })
    let runPage = try #require(bugIndex.page(of: hunts[0].bug))
    #expect(try html(of: lesson.huntPage).contains(runPage) && !html(of: runPage).contains(hunts[0].bug.name))
  }

  @Test("a module's page starts with its overview and the files that it names, and the other files are collapsed")
  func modulePage() throws {
    let page = try html(of: "code-Linearizability.html")
    let files = page.split(separator: "<details class=\"section\"")
    #expect(files[0].contains("The Linearizability module"))
    let expandedFiles = files.compactMap { $0.prefixMatch(of: /\sopen><summary><h2[^>]*>(\w+)/).map { String($0.1) } }
    #expect(expandedFiles == ["SequentialModel", "LinearizabilityChecker", "Search"])
  }

  @Test("the contents group the notes as the documentation's index does, and the front page omits the references")
  func contents() throws {
    #expect(try html(of: "contents.html").contains(#/<h3>Instructors</h3><ul><li[^>]*><a href="note-teaching.html">/#))
    #expect(try html(of: "contents.html").containsBytes("note-peer-protocol.html"))
    let front = try html(of: "index.html")
    #expect(front.containsBytes("\"contents.html\"") && !front.contains(/format|protocol|code-Wire/))
  }

  @Test("the menu leads to the classroom server, whose page shows its runs without a warning")
  func classroom() throws {
    let menu = try #require(try html(of: "tour.html").firstMatch(of: /(?s)<nav class="site-bar".*?<\/nav>/)).0
    #expect(["code-Classroom.html", "challenges.html", "note-questions.html"].filter { !menu.contains($0) } == [])
    let page = try html(of: "code-Classroom.html")
    let frames = page.matches(of: /<iframe src="(.*?)"/).map { String($0.1) }
    #expect(frames == ["1-election", "2-repair", "3-figure-8"].map { "classroom-\($0).html" })
    #expect(page.containsBytes("Watch <code>ClassroomServer.appendEntries</code> run<"))
    let run = try html(of: frames[2])
    #expect(run.containsBytes("ClassroomServer.advanceCommitIndex") && !run.containsBytes("Spoilers"))
  }

  @Test("the rule page lists every rule")
  func rules() throws {
    let sources = try Checkout.repository.sources(in: "Sources/Simulation/Properties").map(\.text).joined()
    #expect(sources.matches(of: /static let \w+ = Property\(/).count == Property.all.count)
    #expect(Set(Property.all.map(\.name)).count == Property.all.count)
  }

  @Test("every known bug names an existing rule", arguments: Lesson.all)
  func bugsNameRules(lesson: Lesson) throws {
    let ruleNames = Property.all.map(\.name) + ["Trap"]
    // An edit with an `equivalence` behaves like correct code, and so violates no rule.
    let bugs = try Zoo(lesson: lesson, checkout: .repository).bugs().filter { $0.equivalence == nil }
    #expect(bugs.filter { !$0.isNamed(by: ruleNames) }.map(\.id) == [])
  }

  @Test("every recorded run shows a known bug violating a rule", arguments: Lesson.all)
  func recordedRuns(lesson: Lesson) throws {
    let bugs = try Zoo(lesson: lesson, checkout: .repository).bugs().map(\.id)
    let runs = try BrokenRun.all(of: lesson, in: .repository)
    #expect(runs.count >= 5)
    #expect(runs.filter { !bugs.contains($0.bug) || !$0.recording.contains("\"is\":\"violation\"") }.map(\.bug) == [])
    #expect(BrokenRun.all(parsing: BrokenRun.text(of: runs)) == runs)
  }
}
