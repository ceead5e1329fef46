extension String {
  /// The lines of a text, which a line feed ends, or a carriage return and a line feed. One at the end of the text does
  /// not begin another line.
  package var lines: [Substring] {
    var start = startIndex
    var lines: [Substring] = []
    for feed in byteRanges(of: "\n") {
      let isPair = feed.lowerBound > start && utf8[utf8.index(before: feed.lowerBound)] == 0x0D
      lines.append(self[start..<(isPair ? utf8.index(before: feed.lowerBound) : feed.lowerBound)])
      start = feed.upperBound
    }
    return start == endIndex ? lines : lines + [self[start...]]
  }

  /// The text with a line feed at the end of each line, whatever ended it before.
  package var withLineFeeds: String { containsBytes("\r") ? replacing("\r\n", with: "\n") : self }

  /// The words of the text in lines of at most this many columns, the first after the beginning, the others below it. A
  /// word that is longer than a line stays whole, and so does a command between backticks: it can be copied.
  package func wrapped(to width: Int = 80, after beginning: String = "") -> String {
    var lines: [String] = []
    for word in matches(of: /(?:`[^`]*`|[^\s`]|`)+/).map(\.0) {
      if let line = lines.last, beginning.count + line.count + 1 + word.count <= width {
        lines[lines.count - 1] = "\(line) \(word)"
      } else {
        lines.append(String(word))
      }
    }
    return beginning + lines.joined(separator: "\n" + "".padded(to: beginning.count))
  }
}

extension StringProtocol {
  /// The white space that a line begins with.
  package var indentation: String { String(prefix { $0 == " " || $0 == "\t" }) }

  /// The text without the white space around it.
  package var trimmed: String { drop(while: \.isWhitespace).withoutTrailingSpace }

  /// The text without the white space at its end.
  package var withoutTrailingSpace: String {
    var rest = self[...]
    while rest.last?.isWhitespace == true { rest.removeLast() }
    return String(rest)
  }

  /// The text, followed by spaces up to a width.
  package func padded(to width: Int) -> String { self + String(repeating: " ", count: Swift.max(0, width - count)) }

  /// The text, after spaces up to a width.
  package func alignedRight(in width: Int) -> String {
    String(repeating: " ", count: Swift.max(0, width - count)) + self
  }

  /// The text, cut off at a width.
  package func shortened(to width: Int) -> String { count > width ? prefix(width - 1) + "…" : String(self) }
}

/// Things one after the other, in words: `1, 2 and 3`.
package func listed(_ things: [some CustomStringConvertible]) -> String {
  let words = things.map(\.description)
  guard words.count > 1, let last = words.last else { return words.joined() }
  return words.dropLast().joined(separator: ", ") + " and \(last)"
}

/// A number of things, in words: `1 test`, `3 tests`.
package func counted(_ number: Int, _ one: String, _ many: String? = nil) -> String {
  "\(number) \(number == 1 ? one : many ?? one + "s")"
}

extension Double {
  /// The number with two digits after the point, whatever the language of the machine.
  package var twoDecimals: String {
    guard let hundredths = Int(exactly: (self * 100).rounded()) else { return "\(self)" }
    let rest = hundredths % 100
    return "\(hundredths / 100).\(rest < 10 ? "0" : "")\(rest)"
  }
}
