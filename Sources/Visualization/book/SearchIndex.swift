import Console
import Foundation

/// What the search box can find: the site's running text, and the declarations in its code.
///
/// The index is plain text, which `Assets/site-search.js` both matches and quotes. It is a script, because a page that
/// is opened from disk cannot fetch JSON.
struct SearchIndex {
  struct Page: Codable {
    let address: String
    let title: String
    /// The factor by which the scores of the page's results are multiplied.
    let weight: Double
    let sections: [Section]
  }

  /// The text under a heading, a term's definition, or the declarations in a file.
  struct Section: Codable {
    let id: String
    let title: String
    /// Whether the section is part of a reference solution.
    let isSpoiler: Bool
    /// Each paragraph or declaration, as an array of what follows `id` in its anchor, its text, its own title if it has
    /// one, and a declaration's keyword. Keys would only add to the download.
    let items: [[String]]
  }

  static let file = "search-index.js"

  /// The pages whose purpose is to answer a newcomer's questions, besides the glossary.
  static let introductions = [FrontPage.foundations, "note-questions.html"]
  /// The other notes for learners. The rest are for instructors, operators and contributors.
  static let learnersNotes = [
    "students", "search", "swift", "tests", "marks", "challenges", "reading", "host", "departures", "systems",
    "walkthrough", "figure-2",
  ].map { "note-\($0).html" }

  private static let topWeight = 1.2

  /// Among equally good matches, the search lists earlier ones first.
  let pages: [Page]

  init(pages links: [SiteLink], glossary: Note?, articles: [Article], sources: [SourcePage]) {
    var seen: Set<String> = []
    pages = links.map { link in
      let prose = articles.first { $0.name == link.address }?.prose ?? Prose(of: "")
      let source = sources.first { $0.name == link.address }
      let text = (prose.sections + prose.definitions).map { section in
        // A paragraph that several pages repeat is listed once.
        let items = section.paragraphs.filter { !$0.isSettings }
          .filter { $0.suffix.isEmpty || seen.insert($0.opening + $0.text).inserted }.map(Self.item)
        return Section(id: section.id, title: section.title, isSpoiler: section.isSpoiler, items: items)
      }
      let code = source.map(Self.declarations) ?? []
      // A file's heading needs no section of its own, unless there is text below it.
      var sections = text.filter { section in !section.items.isEmpty || !code.contains { $0.id == section.id } }
      if link.address == SiteBar.tour.address { sections = [sections[0]] + Self.steps(of: sections) }
      let weight = link.address == glossary?.page ? Self.topWeight : Self.weight(of: link.address, showing: source)
      return Page(address: link.address, title: link.title, weight: weight, sections: sections + code)
    }
  }

  private static func weight(of page: String, showing source: SourcePage?) -> Double {
    if introductions.contains(page) { return topWeight }
    if source?.isTestSuite == true { return 0.4 }
    // The rules are terse, and the tour's narration depends on its picture.
    if page == Rule.page || page == SiteBar.tour.address { return 0.85 }
    let isForLearners = source.map { $0.lesson != nil } ?? (!page.hasPrefix("note-") || learnersNotes.contains(page))
    return isForLearners ? 1 : 0.7
  }

  /// A paragraph's opening is its title if it is a whole sentence, or a name that the sentence goes on to explain.
  private static func item(of paragraph: Prose.Paragraph) -> [String] {
    let text = paragraph.text
    let opening = paragraph.opening
    let title = opening.trimmingCharacters(in: [".", ":"])
    if opening.hasSuffix(".") || opening.hasSuffix("?") { return [paragraph.suffix, text.trimmed, title] }
    let isName = (1...3).contains(title.split(separator: " ").count)
    return [paragraph.suffix, (opening + text).trimmed] + (isName ? [title] : [])
  }

  /// The tour shows one paragraph per step.
  private static func steps(of tour: [Section]) -> [Section] {
    let steps = tour.flatMap { section in section.items.map { (title: section.title, text: $0[1]) } }
    return zip(1..., steps).map { number, step in
      Section(id: "scenario=tour&step=\(number)", title: step.title, isSpoiler: false, items: [["", step.text]])
    }
  }

  /// The script that passes the index to `Assets/site-bar.js`.
  func script() throws -> SitePage {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    let json = String(decoding: try encoder.encode(pages), as: UTF8.self)
    return SitePage(name: Self.file, html: "dispatchEvent(new CustomEvent(\"search-index\", { detail: \(json) }));\n")
  }
}

extension Prose.Paragraph {
  /// Whether this is a scenario's line of settings, such as "Lesson 1, 3 servers, seed 1."
  fileprivate var isSettings: Bool { text.hasPrefix("Lesson ") && text.containsBytes(", seed ") }
}

// MARK: Declarations

extension SearchIndex {
  private static func declarations(in source: SourcePage) -> [Section] {
    source.files.map { file in
      // Test helpers would crowd out the code that readers look for.
      let items = file.passages.filter { !source.isTestSuite || $0.isTest }.flatMap { passage in
        let suffix = String(file.anchor(of: passage).dropFirst(file.anchor.count))
        return passage.declarations.enumerated().compactMap { index, declaration -> [String]? in
          // The lessons' comments teach the algorithm. Elsewhere, only the types' comments are worth their size.
          let isExplained = index == 0 && !source.isTestSuite && (source.lesson != nil || declaration.isType)
          let text = isExplained ? passage.plainComment : ""
          guard declaration.isType || declaration.keyword == "func" || !text.isEmpty else { return nil }
          return [suffix, text, declaration.name, String(declaration.keyword)]
        }
      }
      return Section(
        id: file.anchor, title: file.name, isSpoiler: source.lesson != nil && !source.isTestSuite, items: items)
    }
  }
}

extension AnnotatedFile.Passage {
  fileprivate var plainComment: String {
    let text = comment.filter { !$0.isEmpty }.joined(separator: " ").replacingOccurrences(of: "`", with: "")
    return text.containsBytes("*") ? text.replacing(/\*+(\w[^*]*)\*+/) { $0.1 } : text
  }
}
