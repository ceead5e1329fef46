// Escaping of user-supplied text for the server's output formats. These functions work on Unicode scalars, because a
// parser still sees a quote or a bracket that combines with its neighbor into a single `Character`.

extension String {
  /// The text, escaped for an HTML element or a quoted attribute.
  var htmlEscaped: String {
    replacingScalars { ["&": "&amp;", "<": "&lt;", ">": "&gt;", "\"": "&quot;", "'": "&#39;"][$0] }
  }

  /// The text, escaped for a JSON string.
  var jsonEscaped: String {
    replacingScalars { scalar in
      if scalar == "\"" || scalar == "\\" { return "\\\(scalar)" }
      return scalar.value < 0x20 ? "\\u00" + hex(UInt8(scalar.value)) : nil
    }
  }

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
    utf8.map { (0x21...0x7E).contains($0) && $0 != 0x25 ? String(Unicode.Scalar($0)) : "%" + hex($0) }.joined()
  }

  /// The text with each `%` and two hexadecimal digits replaced by that byte.
  var percentDecoded: String {
    var rest = Array(utf8)[...]
    var bytes: [UInt8] = []
    while let byte = rest.popFirst() {
      if byte == 0x25, let decoded = UInt8(hexDigits: rest.prefix(2)) {
        bytes.append(decoded)
        rest = rest.dropFirst(2)
      } else {
        bytes.append(byte)
      }
    }
    return String(decoding: bytes, as: UTF8.self)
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

private func hex(_ byte: UInt8) -> String { (byte < 16 ? "0" : "") + String(byte, radix: 16, uppercase: true) }
