// Helpers that format text for a terminal: splitting lines, wrapping, padding, and English lists and plurals.

import Foundation

extension String {
  /// The lines of the text, split at LF or CRLF. A final line ending does not start another line.
  package var lines: [Substring] {
    var start = startIndex
    var lines: [Substring] = []
    for lineFeed in byteRanges(of: "\n") {
      let isCRLF = lineFeed.lowerBound > start && utf8[utf8.index(before: lineFeed.lowerBound)] == 0x0D
      lines.append(self[start..<(isCRLF ? utf8.index(before: lineFeed.lowerBound) : lineFeed.lowerBound)])
      start = lineFeed.upperBound
    }
    return start == endIndex ? lines : lines + [self[start...]]
  }

  /// The text with CRLF line endings converted to LF.
  package var withLineFeeds: String { containsBytes("\r") ? replacing("\r\n", with: "\n") : self }

  /// Wraps the text to `width` columns, with `linePrefix` as the first line's prefix and a matching hanging indent.
  /// Long words and commands in backticks are never split, so that they can be copied.
  package func wrapped(to width: Int = 80, after linePrefix: String = "") -> String {
    var lines: [String] = []
    for word in matches(of: /(?:`[^`]*`|[^\s`]|`)+/).map(\.0) {
      if let line = lines.last, linePrefix.count + line.count + 1 + word.count <= width {
        lines[lines.count - 1] = "\(line) \(word)"
      } else {
        lines.append(String(word))
      }
    }
    return linePrefix + lines.joined(separator: "\n" + "".padded(to: linePrefix.count))
  }
}

extension StringProtocol {
  /// The leading white space.
  package var indentation: String { String(prefix { $0 == " " || $0 == "\t" }) }

  /// The text without leading and trailing white space.
  package var trimmed: String { drop(while: \.isWhitespace).withoutTrailingSpace }

  /// The text without trailing white space.
  package var withoutTrailingSpace: String {
    var rest = self[...]
    while rest.last?.isWhitespace == true { rest.removeLast() }
    return String(rest)
  }

  /// The text padded on the right to the given width.
  package func padded(to width: Int) -> String { self + String(repeating: " ", count: Swift.max(0, width - count)) }

  /// The text padded on the left to the given width.
  package func alignedRight(in width: Int) -> String {
    String(repeating: " ", count: Swift.max(0, width - count)) + self
  }

  /// The text truncated to the given width, with an ellipsis.
  package func shortened(to width: Int) -> String { count > width ? prefix(width - 1) + "…" : String(self) }

  /// The text in quotes, safe to print on one line.
  package var quoted: String { "\"\(trimmed.singleLine.shortened(to: 80))\"" }
}

/// Formats an English list: `1, 2 and 3`.
package func listed(_ items: [some CustomStringConvertible]) -> String {
  let descriptions = items.map(\.description)
  guard descriptions.count > 1, let last = descriptions.last else { return descriptions.joined() }
  return descriptions.dropLast().joined(separator: ", ") + " and \(last)"
}

/// Formats a count with its noun: `1 test`, `3 tests`.
package func counted(_ number: Int, _ singular: String, _ plural: String? = nil) -> String {
  "\(number) \(number == 1 ? singular : plural ?? singular + "s")"
}

extension Double {
  /// The number with two decimal places, regardless of locale.
  package var twoDecimals: String {
    // Marks round half up, but the format alone would round half to even. Adding zero removes the sign of -0.
    String(format: "%.2f", (self * 100).rounded() / 100 + 0)
  }
}
