import Console

/// A comment within a listing, and the lines of code up to the next one. The comment is reflowed as prose.
struct CommentedRow {
  /// The comment's lines, with their indentation and slashes.
  var comment: [Substring] = []
  var code: [Markup] = []

  var hasCode: Bool { code.contains { !$0.text.isEmpty } }

  var markup: Markup {
    guard let first = comment.first else {
      return hasCode ? "<span class=\"row\"><span>\(code.joined())</span></span>" : ""
    }
    // The slashes are invisible, but keep a copied listing valid.
    let prefix = String(first.prefix { $0 == " " || $0 == "/" })
    let prose = paragraphs.map { text -> Markup in "<span class=\"slashes\">\(prefix)</span>\(Self.markup(of: text))\n"
    }
    return """
      <span class="row"><span class="remark" style="--indentation: \(first.indentation.count)">\(prose.joined())</span>\
      <span>\(code.joined())</span></span>
      """
  }

  /// The comment's text. An empty line or a list item begins a paragraph.
  private var paragraphs: [String] {
    var paragraphs = [""]
    for line in comment.map({ $0.trimmed.drop { $0 == "/" }.trimmed }) {
      let isItem = line.hasPrefix("- ") || line.first?.isNumber == true && line.drop(while: \.isNumber).hasPrefix(". ")
      if line.isEmpty || isItem { paragraphs.append("") }
      paragraphs[paragraphs.count - 1] += " " + line
    }
    return paragraphs.map(\.trimmed).filter { !$0.isEmpty }
  }

  private static func markup(of text: String) -> Markup {
    let parts = text.split(separator: "`", omittingEmptySubsequences: false).map(String.init)
    guard !parts.count.isMultiple(of: 2) else { return "\(text)" }
    return parts.enumerated().map { $0.isMultiple(of: 2) ? "\($1)" : "<code>\($1)</code>" }.joined()
  }
}
