import Console

/// An opening or closing tag. The site's HTML escapes every other `<`, so finding tags needs no parser.
struct HTMLTag {
  /// The text after the `<`, up to and including the `>`.
  let content: Substring
  /// The position of the `>`.
  let end: String.Index
  /// The text up to the next tag.
  let following: Substring

  var isClosing: Bool { content.utf8.first == UInt8(ascii: "/") }
  var name: String { String(content.dropFirst(isClosing ? 1 : 0).prefix { $0 != " " && $0 != ">" }) }
  var isHeading: Bool { ["h2", "h3", "h4"].contains(name) }
  var id: String? {
    let text = String(content)
    return text.byteRanges(of: " id=\"").first.map { String(text[$0.upperBound...].prefix { $0 != "\"" }) }
  }

  static func all(in html: String) -> [HTMLTag] {
    let starts = html.byteRanges(of: "<")
    return zip(starts, starts.dropFirst().map(\.lowerBound) + [html.endIndex]).compactMap { start, next in
      html.utf8[start.upperBound..<next].firstIndex(of: UInt8(ascii: ">")).map { end in
        let after = html.utf8.index(after: end)
        return HTMLTag(content: html[start.upperBound..<after], end: end, following: html[after..<next])
      }
    }
  }
}

extension ArraySlice<HTMLTag> {
  /// Removes the tags inside an element whose opening tag has just been removed.
  mutating func removeContent(of element: HTMLTag) {
    let name = element.name
    var depth = 1
    while let tag = first {
      if tag.name == name { depth += tag.isClosing ? -1 : 1 }
      if depth == 0 { return }
      removeFirst()
    }
  }
}
