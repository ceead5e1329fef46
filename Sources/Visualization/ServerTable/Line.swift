import Console

/// A line of styled text in which every character is one column wide.
package struct Line: Hashable, Sendable {
  private struct Span: Hashable, Sendable {
    let text: String
    let style: TextStyle

    /// Whether the span contains only spaces, which need no escape codes.
    var isBlank: Bool { text.allSatisfy { $0 == " " } }
  }

  private var spans: [Span] = []

  package init(_ text: String = "", _ style: TextStyle = .plain) {
    add(text, style)
  }

  /// The width in columns.
  package var width: Int { spans.reduce(0) { $0 + $1.text.count } }

  /// The text without styles.
  package var text: String { spans.map(\.text).joined() }

  /// The text with ANSI escape codes.
  package var colouredText: String {
    spans.map { $0.style == .plain || $0.isBlank ? $0.text : "\u{1B}[\($0.style.code)m\($0.text)\u{1B}[0m" }.joined()
  }

  /// Appends text.
  package mutating func add(_ text: String, _ style: TextStyle = .plain) {
    if !text.isEmpty { spans.append(Span(text: text.terminalSafe, style: style)) }
  }

  /// Appends text, left-aligned in a column of the given width and truncated to fit.
  package mutating func add(_ text: String, _ style: TextStyle = .plain, in width: Int) {
    add(text.truncated(to: width).padded(to: width), style)
  }

  /// Appends text, right-aligned in a column of the given width.
  package mutating func add(_ text: String, _ style: TextStyle = .plain, rightAlignedIn width: Int) {
    add(text.truncated(to: width).alignedRight(in: width), style)
  }

  /// Appends another line.
  package static func += (line: inout Line, other: Line) { line.spans += other.spans }

  /// Returns the line truncated to `width` columns.
  package func truncated(to width: Int) -> Line {
    var rest = width
    var line = Line()
    for span in spans where rest > 0 {
      line.add(String(span.text.prefix(rest)), span.style)
      rest -= min(rest, span.text.count)
    }
    return line
  }
}

extension String {
  /// The text with characters replaced that a terminal might lack or not draw one column wide.
  fileprivate var terminalSafe: String {
    guard contains(where: { !$0.isTerminalSafe }) else { return self }
    return reduce(into: "") { text, character in
      switch character {
      case _ where character.isTerminalSafe: text.append(character)
      case "–", "—": text += "-"
      case "·": text += "."
      case "†": text += "+"
      case "→": text += "->"
      case "…": text += ".."
      default: text += "?"
      }
    }
  }

  package func truncated(to width: Int) -> String { count <= width ? self : prefix(max(0, width - 2)) + ".." }
}

extension Character {
  /// Whether the character is printable ASCII, a box-drawing character or the section sign.
  package var isTerminalSafe: Bool {
    guard let scalar = unicodeScalars.first, unicodeScalars.count == 1 else { return false }
    return (0x20...0x7E).contains(scalar.value) || (0x2500...0x257F).contains(scalar.value) || self == "§"
  }
}
