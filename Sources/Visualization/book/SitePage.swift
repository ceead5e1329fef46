import Console
import Course

/// A file of the site.
struct SitePage {
  /// The name of the file.
  let name: String
  let html: String

  /// Creates a page from complete HTML.
  init(name: String, html: String) {
    self.name = name
    self.html = html
  }

  /// Wraps content in the site's header and style, highlighting `lesson` in the navigation.
  init(name: String, title: String, lesson: Lesson? = nil, content: Markup) {
    let style = Markup(stringLiteral: String(decoding: PackageResources.style_css, as: UTF8.self))
    let links = Lesson.all.map { other -> Markup in
      let mark: Markup = other == lesson ? " aria-current=\"page\"" : ""
      return "<a href=\"\(other.page)\"\(mark) title=\"\(other.title)\">\(other.number)</a>"
    }
    let page: Markup = """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width">
      <title>\(title)</title>
      <style>
      \(style)
      </style>
      </head>
      <body>
      <header><a href="index.html">RaftLabs</a>
      <nav aria-label="Lessons">Lessons \(links.joined())</nav>
      <nav><a href="\(Rule.page)">Rules</a> <a href="note-glossary.html">Glossary</a></nav></header>
      <main>
      \(content)
      </main>
      </body>
      </html>

      """
    self.init(name: name, html: page.text)
  }
}

extension Lesson {
  /// The file names of the lesson's pages.
  var page: String { "lesson-\(number).html" }
  var testPage: String { "tests-\(number).html" }
  var huntPage: String { "hunt-\(number).html" }
  var handoutPage: String { "handout-\(number).html" }
}
