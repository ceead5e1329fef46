import Console
import Course
import CourseTestSupport
import Testing

@testable import book

@Suite("The search index")
struct SearchIndexTests {
  private func sections(of content: Markup, source: SourcePage? = nil) -> [SearchIndex.Section] {
    let article = Article(name: "a.html", title: "A", content: content)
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
    let found = sections(of: content)
    #expect(found.map(\.id) == ["", "votes", "term-split-vote"])
    #expect(found.map(\.title) == ["", "Votes", "split vote"])
    #expect(
      found.flatMap(\.items) == [
        ["-p1", "If a < b, refuse.", "One per term"], ["-p2", "Twice is wrong."], ["-p4", "leader · sends"],
        ["", "A tie."],
      ])
    #expect(Article(name: "a.html", title: "A", content: content).content.text.contains("<li id=\"votes-p2\">"))
  }

  @Test("a transcript's narration is indexed, but not its output, a solution or a bug hunt")
  func omissions() {
    let content: Markup = """
      <details><p>S1 crashes.</p><pre class="verbatim">crash S1</pre></details>
      <details class="solution"><details><p>A bug.</p></details><p>The solution.</p></details>
      <details class="hunt"><ol><li>return true</li></ol></details><p>The end.</p>
      """
    #expect(sections(of: content).flatMap(\.items) == [["p1", "S1 crashes."], ["p2", "The end."]])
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
      #expect(sections(of: "", source: source).flatMap(\.items) == [["-2", "Grants a vote.", "grant", "func"]])
    }
  }
}
