import Console

/// The content of a page. `ArticleLayout` adds the navigation around it.
struct Article {
  /// A heading that can be linked to.
  struct Heading: Equatable {
    let level: Int
    let id: String
    let text: String
  }

  /// The name of the file.
  let name: String
  let title: String
  let content: Markup

  /// The second- and third-level headings that have an ID, in order.
  var headings: [Heading] {
    let html = content.text
    let starts = [2, 3].flatMap { level in html.byteRanges(of: "<h\(level) id=\"").map { (level, $0.upperBound) } }
    return starts.sorted { $0.1 < $1.1 }.compactMap { level, start in
      html[start...].prefixMatch(of: /([^"]+)">(.*?)<\/h\d>/)
        .map { Heading(level: level, id: String($0.1), text: $0.2.plainText) }
    }
  }
}

extension Substring {
  /// The text of a fragment of HTML, without its tags and with the escapes of `Markup` undone.
  var plainText: String {
    [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#39;", "'"), ("&amp;", "&")]
      .reduce(String(replacing(/<[^>]*>/, with: ""))) { $0.replacing($1.0, with: $1.1) }
  }
}
