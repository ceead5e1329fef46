import Console
import Course

/// Converts the subset of Markdown that the notes and comments use to HTML.
///
/// Code spans that name a type, a file, a note or a test become links to it, except in a table's columns about other
/// systems. Elsewhere, qualify another system's name, as in `Foundation.Timer`. Relative links are redirected to the
/// book's pages.
struct Markdown {
  let references: References
  /// The lesson in which test names are looked up.
  private var lesson: Lesson?
  /// The path of the file that contains the text, against which relative links are resolved.
  private(set) var path: String?
  /// Whether the text is the label of a link. HTML does not allow links inside links.
  private var isInLink = false
  /// Whether the text is about another system, whose names may coincide with ours.
  private var isForeign = false
  /// Whether links to the code select reader's mode.
  private(set) var selectsReaderMode = false
  /// The first declaration that the current section quotes.
  private(set) var quotedName: String?
  /// The inline elements: code spans, strong and emphasized text, links, images and autolinks.
  private let inlinePattern = /`([^`]+)`|\*\*(.+?)\*\*|\*([^* ][^*]*)\*|!?\[([^\]]+)\]\(([^)]+)\)|<(https?:[^>]+)>/

  init(references: References) { self.references = references }

  /// Returns a converter for text about a lesson.
  func about(_ lesson: Lesson) -> Markdown {
    var markdown = self
    markdown.lesson = lesson
    return markdown
  }

  /// Returns a converter for the text of a file, given its path relative to the package.
  func at(_ path: String) -> Markdown {
    var markdown = self
    markdown.path = path
    return markdown
  }

  func markup(of text: String) -> Markup { markup(of: text.lines.map { String($0) }[...]) }

  func markup(of lines: ArraySlice<String>) -> Markup {
    var rest = lines
    var blocks: [Markup] = []
    var markdown = self
    while let line = rest.first {
      if line == ReaderMode.directive { markdown.selectsReaderMode = true }
      if line.beginsHeading { markdown.quotedName = nil }
      if markdown.quotedName == nil, rest.dropFirst().first == "```swift" {
        markdown.quotedName = line.prefixMatch(of: /\[`([\w.]+)/).map { String($0.1) }
      }
      if line.trimmed.isEmpty {
        rest.removeFirst()
      } else {
        blocks.append(markdown.block(from: &rest, beginningWith: line))
      }
    }
    return "\(blocks)"
  }

  private func block(from rest: inout ArraySlice<String>, beginningWith line: String) -> Markup {
    if line.hasPrefix("```") { return fence(from: &rest) }
    // The notes are trusted, so their HTML is passed through.
    if line.beginsMarkup { return Markup(stringLiteral: rest.removeFirst()) }
    if line.beginsHeading { return heading(rest.removeFirst()) }
    if line.hasPrefix("|") { return markup(of: Table(lines: rest.take { $0.hasPrefix("|") })) }
    if line.marker != nil { return list(from: &rest) }
    if line.hasPrefix("    ") {
      let code = rest.take { $0.hasPrefix("    ") }.map { String($0.dropFirst(4)) }
      return verbatim(code.joined(separator: "\n"))
    }
    let first = rest.removeFirst()
    if rest.first?.trimmed == "```swift", case let quote = rest.dropFirst().prefix(while: { !$0.hasPrefix("```") }),
      let excerpt = excerpt(quoting: Array(quote), captioned: first.trimmed)
    {
      rest = rest.dropFirst(quote.count + 2)
      return excerpt
    }
    let paragraph = [first] + rest.take { !$0.trimmed.isEmpty && !$0.beginsBlock }
    let text = paragraph.joined(separator: " ")
    return embeddedStep(linkedBy: text) ?? "<p>\(inlineMarkup(text))</p>"
  }

  private func fence(from rest: inout ArraySlice<String>) -> Markup {
    let language = rest.removeFirst().drop { $0 == "`" }
    let code = rest.take { !$0.hasPrefix("```") }.joined(separator: "\n")
    _ = rest.popFirst()
    return language == "swift"
      ? "<pre>\(SwiftMarkup(references: references).markup(of: code))</pre>" : verbatim(code)
  }

  /// Text whose lines must stay aligned. It scrolls on a narrow screen, so the keyboard must be able to reach it.
  private func verbatim(_ text: String) -> Markup { "<pre class=\"verbatim\" tabindex=\"0\">\(text)</pre>" }

  private func heading(_ line: String) -> Markup {
    let level = min(6, line.prefix { $0 == "#" }.count)
    let text = line.drop { $0 == "#" }.trimmed
    return "<h\(level) id=\"\(text.anchor)\">\(inlineMarkup(text))</h\(level)>"
  }

  private func markup(of table: Table) -> Markup {
    let head = table.head.map { cell -> Markup in cell.isEmpty ? "<td></td>" : "<th>\(inlineMarkup(cell))</th>" }
    let body = table.rows.map { row -> Markup in
      let id: Markup = table.id(of: row).map { " id=\"\($0)\"" } ?? ""
      let cells = row.enumerated().map { column, cell -> Markup in
        var markdown = self
        markdown.isForeign = table.isForeign(column: column)
        return "<td>\(markdown.inlineMarkup(cell))</td>"
      }
      return "<tr\(id)>\(cells)</tr>"
    }
    return "<div class=\"wide\" tabindex=\"0\"><table><tr>\(head)</tr>\(body)</table></div>"
  }

  private func list(from rest: inout ArraySlice<String>) -> Markup {
    let isNumbered = rest.first?.first?.isNumber == true
    var items: [Markup] = []
    while let line = rest.first, let marker = line.marker, (line.first?.isNumber == true) == isNumbered {
      rest.removeFirst()
      let continuation = rest.take { $0.hasPrefix("  ") }
      items.append("<li>\(item([String(line.dropFirst(marker))] + continuation.map { $0.dedented(by: marker) }))</li>")
    }
    return isNumbered ? "<ol>\(items)</ol>" : "<ul>\(items)</ul>"
  }

  /// The content of a list item. A single paragraph is not wrapped in `<p>`.
  private func item(_ lines: [String]) -> Markup {
    lines.dropFirst().contains { $0.beginsBlock } ? markup(of: lines[...]) : inlineMarkup(lines.joined(separator: " "))
  }
}

// MARK: Inline elements

extension Markdown {
  /// Converts inline Markdown.
  func inlineMarkup(_ text: String) -> Markup {
    var pieces: [Markup] = []
    var rest = text[...]
    while let match = rest.firstMatch(of: inlinePattern) {
      pieces.append("\(String(rest[..<match.range.lowerBound]))")
      if let code = match.1 {
        pieces.append(codeSpan(String(code)))
      } else if let strong = match.2 {
        pieces.append("<strong>\(inlineMarkup(String(strong)))</strong>")
      } else if let emphasized = match.3 {
        pieces.append("<em>\(inlineMarkup(String(emphasized)))</em>")
      } else if let description = match.4, let target = match.5, match.0.hasPrefix("!") {
        pieces.append(image(String(description), at: String(target)))
      } else if let link = match.4, let address = match.5 {
        pieces.append(self.link(labeled: String(link), to: String(address)))
      } else if let address = match.6 {
        pieces.append(link("\(String(address))", to: String(address)))
      }
      rest = rest[match.range.upperBound...]
    }
    return (pieces + ["\(String(rest))"]).joined()
  }

  private func link(labeled label: String, to target: String) -> Markup {
    var inLink = self
    inLink.isInLink = true
    return link(inLink.inlineMarkup(label), labeled: label, to: target)
  }

  /// The site loads nothing from the network, so any image other than its own figures is replaced by its description.
  private func image(_ description: String, at target: String) -> Markup {
    let address = references.address(of: target, from: path)
    guard let address, address.hasSuffix(".svg"), !address.contains(":") else {
      return link("\(description)", labeled: description, to: target)
    }
    return "<img src=\"\(address)\" alt=\"\(description)\">"
  }

  private func codeSpan(_ code: String) -> Markup {
    "<code>\(link("\(code)", to: isForeign ? nil : references.address(quoting: code, in: lesson)))</code>"
  }

  private func link(_ content: Markup, to address: String?) -> Markup {
    guard let address, !isInLink else { return content }
    return "<a href=\"\(selectingMode(address))\">\(content)</a>"
  }
}

extension String {
  /// The text as an element ID in the book.
  var anchor: String {
    lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "." }.joined(separator: "-")
  }

  /// The anchor that GitHub generates for a heading with this text. Links in Markdown files use this form.
  var slug: String {
    let kept: String = lowercased().filter { $0.isLetter || $0.isNumber || " -_".contains($0) }
    return kept.replacing(" ", with: "-")
  }

  /// The length of the list marker at the start of the line, if there is one.
  fileprivate var marker: Int? {
    let number = prefix { $0.isNumber }
    if number.isEmpty { return hasPrefix("- ") ? 2 : nil }
    return dropFirst(number.count).hasPrefix(". ") ? number.count + 2 : nil
  }

  fileprivate var beginsBlock: Bool {
    hasPrefix("```") || beginsMarkup || beginsHeading || hasPrefix("|") || marker != nil
  }

  /// Whether the line begins with an HTML tag rather than an autolink.
  fileprivate var beginsMarkup: Bool { hasPrefix("<") && !hasPrefix("<http") }
  /// Whether the line is a heading rather than text that begins with an issue number such as `#66`.
  var beginsHeading: Bool { drop { $0 == "#" }.first == " " && hasPrefix("#") }

  fileprivate func dedented(by count: Int) -> String { String(dropFirst(min(count, indentation.count))) }
}

extension ArraySlice {
  /// Removes and returns the leading elements that satisfy the predicate.
  fileprivate mutating func take(while predicate: (Element) -> Bool) -> [Element] {
    let taken = prefix(while: predicate)
    removeFirst(taken.count)
    return Array(taken)
  }
}
