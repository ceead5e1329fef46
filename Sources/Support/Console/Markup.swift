/// A piece of HTML or XML.
///
/// Text that is put into it is escaped, unless it is markup itself. So text of a submission stays text.
package struct Markup: ExpressibleByStringInterpolation {
  package let text: String

  package init(stringLiteral text: String) { self.text = text }
  package init(stringInterpolation parts: Parts) { text = parts.text }

  /// What stands between the quotation marks.
  package struct Parts: StringInterpolationProtocol {
    private(set) var text = ""

    package init(literalCapacity: Int, interpolationCount: Int) { text.reserveCapacity(literalCapacity) }

    package mutating func appendLiteral(_ literal: String) { text += literal }
    package mutating func appendInterpolation(_ words: String) { text += words.escaped }
    package mutating func appendInterpolation(_ number: Int) { text += "\(number)" }
    package mutating func appendInterpolation(_ piece: Markup) { text += piece.text }
    package mutating func appendInterpolation(_ pieces: [Markup]) {
      text += pieces.map(\.text).filter { !$0.isEmpty }.joined(separator: "\n")
    }
  }
}

extension String {
  /// The text as it stands in an element or an attribute. A mark and what follows it can be one character, so scalars
  /// are looked at.
  fileprivate var escaped: String {
    withoutControls.unicodeScalars.reduce(into: "") { text, scalar in
      switch scalar {
      case "&": text += "&amp;"
      case "<": text += "&lt;"
      case ">": text += "&gt;"
      case "\"": text += "&quot;"
      case "'": text += "&#39;"
      default: text.unicodeScalars.append(scalar)
      }
    }
  }
}

extension [Markup] {
  /// The pieces, one right after the other.
  package func joined() -> Markup { Markup(stringLiteral: map(\.text).joined()) }
}
