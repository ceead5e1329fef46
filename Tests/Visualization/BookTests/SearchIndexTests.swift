import Console
import Course
import CourseTestSupport
import TestTraits
import Testing

@testable import book

/// An item of the index is an array: an anchor suffix, a text, an optional title, and a declaration's keyword.
@Suite("The search index", .deadline)
struct SearchIndexTests {
  private func sections(
    of content: Markup, in page: String = "a.html", source: SourcePage? = nil
  ) -> [SearchIndex.Section] {
    let article = Article(name: page, title: "A", content: content)
    let link = SiteLink(address: article.name, title: article.title)
    return SearchIndex(pages: [link], glossary: nil, articles: [article], sources: source.map { [$0] } ?? [])
      .pages[0].sections
  }

  @Test("paragraphs, list items and table rows are indexed as plain text, and get anchors")
  func prose() {
    let text = """
      ## Votes

      **One per term.** If `a < b`, refuse.

      - **Twice** is wrong.

      | Role | Duty |
      | --- | --- |
      | leader | sends |

      | Term | Meaning |
      | --- | --- |
      | split vote | A tie. |
      """
    let content = Markdown(references: References()).markup(of: text)
    let indexedSections = sections(of: content)
    #expect(indexedSections.map(\.id) == ["", "votes", "term-split-vote"])
    #expect(indexedSections.map(\.title) == ["", "Votes", "split vote"])
    #expect(
      indexedSections.flatMap(\.items) == [
        ["-p1", "If a < b, refuse.", "One per term"], ["-p2", "Twice is wrong.", "Twice"],
        ["-p4", "Role: leader · Duty: sends"], ["", "A tie."],
      ])
    #expect(Article(name: "a.html", title: "A", content: content).content.text.contains("<li id=\"votes-p2\">"))
  }

  @Test("a scenario's narration is indexed, but not its settings, its output, a solution or a find-the-bug exercise")
  func omissions() {
    let content: Markup = """
      <details><p>Lesson 2, 5 servers, seed 1.</p><p>S1 crashes.</p><pre class="verbatim">crash S1</pre></details>
      <details class="solution"><details><p>A bug.</p></details><p>The solution.</p></details>
      <details class="hunt"><ol><li>return true</li></ol></details><p>The end.</p>
      """
    #expect(sections(of: content).flatMap(\.items) == [["p2", "S1 crashes."], ["p3", "The end."]])
  }

  @Test("an answer has its question as its title")
  func answers() {
    let content: Markup = """
      <ol><li>Who votes?</li><li>Who leads?</li></ol>
      <details><summary>Answers</summary><ol><li>All.</li><li>One.</li></ol></details>
      """
    #expect(sections(of: content).flatMap(\.items) == [["p3", "All.", "Who votes?"], ["p4", "One.", "Who leads?"]])
  }

  @Test("the sections from a spoiler warning on are spoilers")
  func spoilers() {
    let content: Markup = """
      <h2 id="idea">Idea</h2><h2 id="code">Code</h2><p class="warning">Spoilers.</p><h3 id="file">File</h3>
      """
    #expect(sections(of: content).filter(\.isSpoiler).map(\.id) == ["code", "file"])
  }

  @Test("each paragraph of the tour links to its step")
  func tour() {
    let content: Markup = """
      <p>Lesson 2, 1 server, seed 1.</p><h2 id="a">A</h2><p>One.</p><h2 id="b">B</h2><p>Two.</p>
      """
    let indexedSections = sections(of: content, in: SiteBar.tour.address)
    #expect(indexedSections.map(\.id) == ["", "scenario=tour&step=1", "scenario=tour&step=2"])
    #expect(indexedSections.flatMap(\.items) == [["", "One."], ["", "Two."]])
  }

  @Test("a function is indexed with its comment, and without anything from inside its hole")
  func declarations() throws {
    let text = """
      /// Grants a `vote`.
      func grant() {
        // hole 1.1
        // The trick.
        func secret() {}
        // end of hole 1.1
      }
      """
    try withCheckout(of: []) { checkout in
      try checkout.write(text, to: "Code/Voter.swift")
      let source = try SourcePage(name: "a.html", title: "A", folder: "Code", lesson: Lesson.all[0], in: checkout)
      let spoilers = sections(of: "", source: source).filter(\.isSpoiler)
      #expect(spoilers.flatMap(\.items) == [["-2", "Grants a vote.", "grant", "func"]])
    }
  }
}
