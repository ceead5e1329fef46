import Console
import Course

/// Swift code without its comments, in which the edits of known bugs are matched. Hole markers count as code.
package struct UncommentedCode {
  package private(set) var text = ""
  /// The comment lines above a line of `text`, with their line feeds, by its 0-based number.
  private(set) var leadingComments: [Int: String] = [:]
  /// The comment at the end of a line of `text`, with the space before it.
  private var trailingComments: [Int: Substring] = [:]

  package init(_ source: String) {
    let source = source + "\n"
    var slashes = source.byteRanges(of: "//").map(\.lowerBound)[...]
    var lines: [Substring] = []
    for line in source.lines {
      var comment: String.Index?
      while let start = slashes.first, start < line.endIndex {
        slashes.removeFirst()
        if comment == nil, !Self.endsInLiteral(line[..<start]) { comment = start }
      }
      guard let comment, !HoleMarkers.isMark(line) else {
        lines.append(line)
        continue
      }
      if let last = line[..<comment].lastIndex(where: { !$0.isWhitespace }) {
        trailingComments[lines.count] = line[last...].dropFirst()
        lines.append(line[...last])
      } else {
        leadingComments[lines.count, default: ""] += line + "\n"
      }
    }
    text = lines.joined(separator: "\n")
  }

  /// Treats all of a text as code.
  init(verbatim source: String) { text = source }

  /// Returns a line with the comments that belong to line `number` of `text`.
  func commenting(_ line: Substring, like number: Int) -> String {
    "\(leadingComments[number] ?? "")\(line)\(trailingComments[number] ?? "")"
  }

  private static func endsInLiteral(_ code: Substring) -> Bool {
    var isInside = false
    var isEscaped = false
    for character in code {
      if character == "\"", !isEscaped { isInside.toggle() }
      isEscaped = character == "\\" && !isEscaped
    }
    return isInside
  }
}
