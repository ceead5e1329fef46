/// Sanitizing of untrusted text, which may have any length and contain any character.
extension String {
  /// The text with U+FFFD in place of terminal control characters, characters that XML 1.0 forbids (§2.2), and
  /// bidirectional controls. Tabs and line breaks are preserved.
  package var sanitized: String {
    var text = ""
    for scalar in unicodeScalars { text.unicodeScalars.append(scalar.isControl ? "\u{FFFD}" : scalar) }
    return text
  }

  /// The text as a single line that is safe to print on a terminal.
  package var singleLine: String {
    split(whereSeparator: \.isNewline).joined(separator: " ").replacing("\t", with: " ").sanitized
  }

  /// Truncates text that exceeds the limit to its beginning and end, and notes how much was omitted in between.
  package func excerpt(of limit: Int) -> String {
    guard unicodeScalars.count > limit else { return self }
    let beginning = unicodeScalars.prefix(limit * 3 / 4)
    let end = unicodeScalars.suffix(limit / 4)
    let omitted = unicodeScalars.count - beginning.count - end.count
    return "\(String(beginning))\n\n… \(omitted) characters omitted …\n\n\(String(end))"
  }
}

extension Unicode.Scalar {
  fileprivate var isControl: Bool {
    switch value {
    case 0x09, 0x0A, 0x0D: false
    case 0x00..<0x20, 0x7F..<0xA0, 0xFFFE, 0xFFFF: true
    case 0x061C, 0x200E, 0x200F, 0x202A...0x202E, 0x2066...0x2069: true
    default: false
    }
  }
}
