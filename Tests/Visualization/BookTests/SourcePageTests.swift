import Console
import Course
import CourseTestSupport
import TestTraits
import Testing

@testable import book

@Suite("Source code on the site", .deadline)
struct SourcePageTests {
  private let source: SourcePage

  init() throws {
    source = try withCheckout(of: []) { checkout in
      let code = """
        /// A vote.
        struct Vote {
          /// Its term.
          public private(set) var term = 0
          /// How many.
          let count: Int

          /// Counts.
          func count(_ voter: Int) {
            // hole 1.1
            check()
            // Only once.
            add()
            finish()
            // end of hole 1.1
          }

          func count(_ reply: Reply) { recount() }
        }
        """
      try checkout.write(code, to: "V/Vote.swift")
      return try SourcePage(name: "v.html", title: "", folder: "V", in: checkout)
    }
  }

  private var markdown: Markdown { Markdown(references: References(of: [source], documents: [:])).at("a.md") }

  private func warnings(in html: String) -> [String] { SiteLinks(of: [SitePage(name: "a", html: html)]).warnings }

  /// The HTML of a note that quotes these lines of `Vote.count`.
  private func excerpt(_ quote: String) -> String {
    markdown.markup(of: "[`Vote.count`](V/Vote.swift)\n```swift\n\(quote)\n```\nAfter.").text
  }

  @Test("a type's properties share its block, and keep their comments and anchors")
  func properties() {
    let html = SourcePageMarkup(source: source, markdown: markdown, level: 3).lessonFiles.joined().text
    let block = html.split(separator: "</pre>")[0]
    #expect(block.contains("<p>A vote.</p>") && block.contains("id=\"v-vote.swift-6\""))
    #expect(block.plainText.hasSuffix("var term = 0\n  /// How many.\n  let count: Int\n"))
  }

  @Test("a comment in a listing is one paragraph of prose, and a copy of the listing is still valid code")
  func commentedRows() {
    let code = """
      // One `x`,
      //   continued.
      // - An <item>.
      let text = \"""
        // Not a comment.
        \"""  // Trailing.

      // Last.
      """
    let html = SwiftMarkup(references: References()).rows(of: code).text
    let comments = html.matches(of: /(?s)class="remark".*?>(.*?)\n<\/span>/).map(\.1.plainText)
    #expect(comments == ["// One x, continued.\n// - An <item>.", "// Last."])
    #expect(html.contains("<code>x</code>"))
    #expect(html[...].plainText == code.replacing("`x`,\n//  ", with: "x,") + "\n")
  }

  @Test("an explanation precedes its declaration, and stays in its subsection if there is none")
  func commentary() throws {
    // In a lesson's Markdown, a `code:` comment names the declaration that the text after it explains.
    let text = "Top.\n<!-- code: Vote.count -->\nWhy.\n<!-- code: Vote.gone -->\nLost."
    let parts = [Note.Part(title: "`Vote`", text: text)]
    let commentary = Commentary(parts, about: source.files)
    let page = SourcePageMarkup(source: source, markdown: markdown, level: 3, commentary: commentary)
    #expect(page.lessonFiles.joined().text.contains(/(?s)Top. Lost.*How many.*Why.*Counts/))
    #expect(commentary.unknownNames == ["Vote.gone"])
    // Without its source files, as in a student repository, the text stays in the subsection.
    let withheld = Commentary(parts, about: [])
    #expect(withheld.otherParts.map(\.text) == ["Top.\nWhy.\nLost.\n"] && withheld.unknownNames.isEmpty)
  }

  @Test(
    "a link leads to the declaration in its label",
    arguments: ["Vote": "-2", "Vote.term": "-4", "Vote.count": "-9", "count(reply)": "-18", "Vote.swift": "", "x": ""])
  func declarations(name: String, line: String) {
    let html = markdown.inlineMarkup("[`\(name)`](V/Vote.swift)").text
    #expect(html.contains("\"v.html#v-vote.swift\(line)\""))
    #expect(warnings(in: html) == (name == "x" ? ["a.md: V/Vote.swift has no `x`"] : []))
  }

  @Test(
    "an excerpt has its line number, and may leave out comments and marked gaps",
    arguments: [
      "check()\nadd()": 11, "check()\n// …\nfinish()": 11, "add()": 13, "func count(_ reply: Reply) { recount() }": 18,
    ])
  func excerpts(quote: String, line: Int) {
    #expect(excerpt(quote)[...].plainText == "Vote.count Vote.swift:\(line)\n\(quote)\nAfter.")
    #expect(warnings(in: excerpt(quote) + excerpt("// A remark.\n" + quote)) == [])
  }

  @Test(
    "an outdated quotation is reported, and replaced with the current code",
    arguments: ["subtract()", "check()\nfinish()", "add()\n// …\ncheck()", ""])
  func outdated(quote: String) {
    let html = excerpt(quote)
    #expect(warnings(in: html).count == 1)
    #expect(html.contains(/(?s)class="solution".*Only once/) && !html.contains("subtract"))
  }
}
