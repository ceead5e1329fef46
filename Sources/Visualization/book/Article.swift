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
  let prose: Prose

  init(name: String, title: String, content: Markup) {
    self.name = name
    self.title = title
    prose = Prose(of: content.text)
  }

  var content: Markup { Markup(stringLiteral: prose.html) }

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
  var plainText: String { replacing(/<[^>]*>/, with: "").unescaped }

  /// The text with the escapes of `Markup` undone.
  var unescaped: String {
    guard containsBytes("&") else { return String(self) }
    return [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#39;", "'"), ("&amp;", "&")]
      .reduce(String(self)) { $0.replacing($1.0, with: $1.1) }
  }
}
