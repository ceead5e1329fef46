/// A fragment of HTML or XML.
///
/// Interpolated strings are escaped, so text from a submission cannot inject markup.
package struct Markup: ExpressibleByStringInterpolation {
  package let text: String

  package init(stringLiteral text: String) { self.text = text }
  package init(stringInterpolation interpolation: Interpolation) { text = interpolation.text }

  /// Builds the fragment from a string interpolation.
  package struct Interpolation: StringInterpolationProtocol {
    private(set) var text = ""

    package init(literalCapacity: Int, interpolationCount: Int) { text.reserveCapacity(literalCapacity) }

    package mutating func appendLiteral(_ literal: String) { text += literal }
    package mutating func appendInterpolation(_ string: String) { text += string.escaped }
    package mutating func appendInterpolation(_ number: Int) { text += "\(number)" }
    package mutating func appendInterpolation(_ fragment: Markup) { text += fragment.text }
    package mutating func appendInterpolation(_ fragments: [Markup]) {
      text += fragments.map(\.text).filter { !$0.isEmpty }.joined(separator: "\n")
    }
  }
}

extension String {
  /// The text escaped for use in an element or attribute. Escaping works on scalars, because a special character and a
  /// combining mark after it form a single `Character`.
  fileprivate var escaped: String {
    sanitized.unicodeScalars.reduce(into: "") { text, scalar in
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
  /// Concatenates the fragments without a separator.
  package func joined() -> Markup { Markup(stringLiteral: map(\.text).joined()) }
}
