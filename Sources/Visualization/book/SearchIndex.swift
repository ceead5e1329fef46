import Console
import Foundation

/// What the search box can find. The index is a script, because a page that is opened from disk cannot fetch JSON.
struct SearchIndex {
  struct Entry {
    let title: String
    /// Where the entry is, which tells entries with the same title apart.
    let context: String
    let address: String
  }

  static let file = "search-index.js"

  /// Among equally good matches, the search lists earlier entries first.
  let entries: [Entry]

  /// Indexes the pages, the glossary's terms, the headings (which include the rules), and the types and functions.
  init(pages: [SiteLink], glossary: Note?, articles: [Article], sources: [SourcePage]) {
    let titles = pages.map { Entry(title: $0.title, context: "Page", address: $0.address) }
    let headings = articles.flatMap { article in
      article.headings.map { Entry(title: $0.text, context: article.title, address: "\(article.name)#\($0.id)") }
    }
    entries = titles + (glossary.map(Self.terms) ?? []) + headings + sources.flatMap(Self.declarations)
  }

  private static func terms(in glossary: Note) -> [Entry] {
    glossary.text.lines.split { !$0.hasPrefix("|") }.map { Table(lines: $0.map(String.init)) }.flatMap { table in
      table.rows.compactMap { row in
        table.id(of: row).map { Entry(title: row[0], context: glossary.title, address: "\(glossary.page)#\($0)") }
      }
    }
  }

  private static func declarations(in source: SourcePage) -> [Entry] {
    source.files.flatMap { file in
      // Test helpers would crowd out the code that readers look for.
      file.passages.filter { !source.isOfTests || $0.isTest }.flatMap { passage in
        passage.code.compactMap { Declaration($0) }.filter { $0.isType || $0.kind == "func" }.map { declaration in
          Entry(
            title: declaration.name, context: "\(declaration.kind) in \(file.name), \(source.title)",
            address: source.address(of: passage, in: file))
        }
      }
    }
  }

  /// The script that passes the entries to `Assets/site-bar.js`.
  func script() throws -> SitePage {
    let json = try JSONEncoder().encode(entries.map { [$0.title, $0.context, $0.address] })
    let rows = String(decoding: json, as: UTF8.self)
    return SitePage(name: Self.file, html: "dispatchEvent(new CustomEvent(\"search-index\", { detail: \(rows) }));\n")
  }
}
