// Escaping of user-supplied text for the server's output formats. These functions work on Unicode scalars, because a
// parser still sees a quote or a bracket that combines with its neighbor into a single `Character`.

import Foundation

extension String {
  /// The text, escaped for an HTML element or a quoted attribute.
  var htmlEscaped: String {
    replacingScalars { ["&": "&amp;", "<": "&lt;", ">": "&gt;", "\"": "&quot;", "'": "&#39;"][$0] }
  }

  /// The text as a JSON string, with its quotes.
  var jsonQuoted: String { String(decoding: (try? JSONEncoder().encode(self)) ?? Data(), as: UTF8.self) }

  /// The text, escaped for a Prometheus label value.
  var labelEscaped: String { replacingScalars { ["\\": "\\\\", "\"": "\\\"", "\n": "\\n"][$0] } }

  /// The text on one line and without control characters, for logs, error messages and `INFO`.
  var printable: String {
    replacingScalars { scalar in
      let isControl = [.control, .lineSeparator, .paragraphSeparator].contains(scalar.properties.generalCategory)
      return isControl ? scalar.escaped(asASCII: true) : nil
    }
  }

  /// The text as one word of printable ASCII.
  var percentEncoded: String {
    addingPercentEncoding(withAllowedCharacters: CharacterSet(charactersIn: "!"..."~").subtracting(["%"])) ?? self
  }

  private func replacingScalars(_ replacement: (Unicode.Scalar) -> String?) -> String {
    unicodeScalars.map { replacement($0) ?? String($0) }.joined()
  }
}

extension UInt8 {
  /// Parses exactly two hexadecimal digits.
  init?(hexDigits digits: ArraySlice<UInt8>) {
    let values = digits.compactMap { Character(Unicode.Scalar($0)).hexDigitValue }
    guard digits.count == 2, values.count == 2 else { return nil }
    self.init(values[0] << 4 | values[1])
  }
}
