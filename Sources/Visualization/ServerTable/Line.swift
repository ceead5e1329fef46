import Console

/// How a piece of text looks, where there are colours.
package struct Look: Hashable, Sendable {
  /// The numbers that a terminal knows it by; nothing for plain text.
  package let code: String

  package static let plain = Look(code: "")
  package static let strong = Look(code: "1")
  package static let faint = Look(code: "2")
  package static let good = Look(code: "1;32")
  package static let warning = Look(code: "1;33")
  package static let bad = Look(code: "1;31")
  package static let notice = Look(code: "36")

  /// An entry of this term: each term has another colour than the one before. What is committed is bold.
  package static func entry(of term: UInt64, isCommitted: Bool) -> Look {
    let colours = [36, 33, 35, 32]
    return Look(code: "\(isCommitted ? "1;" : "")\(colours[Int(term % UInt64(colours.count))])")
  }
}

/// A line of a picture. What is in it takes one column for each character.
package struct Line: Hashable, Sendable {
  private struct Span: Hashable, Sendable {
    let text: String
    let look: Look

    /// A space has no colour.
    var isBlank: Bool { text.allSatisfy { $0 == " " } }
  }

  private var spans: [Span] = []

  package init(_ text: String = "", _ look: Look = .plain) {
    add(text, look)
  }

  /// How many columns it takes.
  package var width: Int { spans.reduce(0) { $0 + $1.text.count } }

  /// The text alone.
  package var text: String { spans.map(\.text).joined() }

  /// The text, with what a terminal needs to show it in colours.
  package var colouredText: String {
    spans.map { $0.look == .plain || $0.isBlank ? $0.text : "\u{1B}[\($0.look.code)m\($0.text)\u{1B}[0m" }.joined()
  }

  /// Adds a text at the end.
  package mutating func add(_ text: String, _ look: Look = .plain) {
    if !text.isEmpty { spans.append(Span(text: text.inKnownCharacters, look: look)) }
  }

  /// Adds a text in a column of its own, which is so wide. What does not fit is cut off.
  package mutating func add(_ text: String, _ look: Look = .plain, in width: Int) {
    add(text.cut(to: width).padded(to: width), look)
  }

  /// Adds a text at the right of a column of its own.
  package mutating func add(_ text: String, _ look: Look = .plain, atRightOf width: Int) {
    add(text.cut(to: width).alignedRight(in: width), look)
  }

  /// Adds another line at the end.
  package static func += (line: inout Line, other: Line) { line.spans += other.spans }

  /// The line, cut off at a column.
  package func cut(to width: Int) -> Line {
    var rest = width
    var line = Line()
    for span in spans where rest > 0 {
      line.add(String(span.text.prefix(rest)), span.look)
      rest -= min(rest, span.text.count)
    }
    return line
  }
}

extension String {
  /// The text in characters that every terminal has, and shows in one column each.
  fileprivate var inKnownCharacters: String {
    guard contains(where: { !$0.isKnown }) else { return self }
    return reduce(into: "") { text, character in
      switch character {
      case _ where character.isKnown: text.append(character)
      case "–", "—": text += "-"
      case "·": text += "."
      case "†": text += "+"
      case "→": text += "->"
      case "…": text += ".."
      default: text += "?"
      }
    }
  }

  package func cut(to width: Int) -> String { count <= width ? self : prefix(max(0, width - 2)) + ".." }
}

extension Character {
  /// Whether it is ASCII that can be seen, a line of a box, or the sign before a section.
  package var isKnown: Bool {
    guard let scalar = unicodeScalars.first, unicodeScalars.count == 1 else { return false }
    return (0x20...0x7E).contains(scalar.value) || (0x2500...0x257F).contains(scalar.value) || self == "§"
  }
}
