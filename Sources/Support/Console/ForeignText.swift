/// Text from outside may be long, and may hold anything.
extension String {
  /// The text with a mark for each character that is none: those that steer a terminal, those that XML 1.0 does not
  /// allow (§2.2), and those that turn the direction of what follows. Tabs and the ends of lines stay.
  package var withoutControls: String {
    var text = ""
    for scalar in unicodeScalars { text.unicodeScalars.append(scalar.isControl ? "\u{FFFD}" : scalar) }
    return text
  }

  /// The text in one line, for a terminal.
  package var inOneLine: String {
    split(whereSeparator: \.isNewline).joined(separator: " ").replacing("\t", with: " ").withoutControls
  }

  /// The text, if it has no more than this many characters; otherwise its beginning and its end, with a word between
  /// them about what is left out.
  package func excerpt(of limit: Int) -> String {
    guard unicodeScalars.count > limit else { return self }
    let (beginning, end) = (unicodeScalars.prefix(limit * 3 / 4), unicodeScalars.suffix(limit / 4))
    let omitted = unicodeScalars.count - beginning.count - end.count
    return "\(String(beginning))\n\n… \(omitted) characters are left out here …\n\n\(String(end))"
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
