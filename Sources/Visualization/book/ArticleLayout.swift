import Console

/// Turns articles into pages, each with the site's bar, a table of contents, and links to its neighbors.
struct ArticleLayout {
  let bar: SiteBar
  /// The pages in reading order.
  let readingOrder: [SiteLink]

  /// The number of headings from which an article gets a table of contents.
  private static let minHeadings = 3

  func page(of article: Article) -> SitePage {
    let isFront = article.name == SiteBar.home.address
    var bar = bar
    bar.current = article.name
    let page: Markup = """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>\(article.title)\(isFront ? "" : " · RaftLabs")</title>
      <link rel="stylesheet" href="style.css">
      <script src="article.js"></script>
      \(ReaderMode.script)
      <script src="folds.js"></script>
      </head>
      <body>
      <a class="skip" href="#main-content">Skip to the content</a>
      \(bar.markup)
      <div class="\(isFront ? "sheet front" : "sheet")">
      \(isFront ? "" : contents(of: article))
      <main id="main-content">
      \(article.content)
      \(neighbors(of: article))
      </main>
      </div>
      </body>
      </html>

      """
    return SitePage(name: article.name, html: page.text)
  }

  private func contents(of article: Article) -> Markup {
    let headings = article.headings
    guard headings.count >= Self.minHeadings else { return "" }
    let items = headings.map { heading -> Markup in
      "<li class=\"level-\(heading.level)\"><a href=\"#\(heading.id)\">\(Self.label(heading.text))</a></li>"
    }
    return """
      <nav class="contents" aria-label="On this page"><details><summary>On this page</summary>
      <ul>\(items)</ul></details></nav>
      """
  }

  /// The text of a heading. A long file name wraps before a capital letter instead of in the middle of a word.
  private static func label(_ text: String) -> Markup {
    guard text.hasSuffix(".swift") else { return "\(text)" }
    return text.enumerated().map { position, letter -> Markup in
      position > 0 && letter.isUppercase ? "<wbr>\(String(letter))" : "\(String(letter))"
    }.joined()
  }

  private func neighbors(of article: Article) -> Markup {
    guard let position = readingOrder.firstIndex(where: { $0.address == article.name }) else { return "" }
    let links = [(position - 1, "prev", "Previous"), (position + 1, "next", "Next")].filter {
      readingOrder.indices.contains($0.0)
    }
    .map { index, relation, label -> Markup in
      """
      <a rel="\(relation)" href="\(readingOrder[index].address)"><span>\(label)</span> \(readingOrder[index].title)</a>
      """
    }
    return "<nav class=\"neighbors\" aria-label=\"Previous and next page\">\(links)</nav>"
  }
}
