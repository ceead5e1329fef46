import Console
import Course
import Synchronization

/// Swift code without its comments, in which the edits of known bugs are matched. Hole markers count as code.
package struct UncommentedCode: Sendable {
  /// A line of code with its comments, as three consecutive slices of `source`.
  struct Line {
    /// The 1-based line of `code` in the source.
    let number: Int
    /// The comment lines above it, with their line feeds.
    let leadingComments: Substring
    let code: Substring
    /// The comment at its end, with the space before it.
    let trailingComment: Substring
  }

  /// The original text and one more line feed, so that every line ends in one.
  let source: String
  let lines: [Line]
  /// The code alone.
  package let text: String

  private static let cache = Mutex<[String: UncommentedCode]>([:])

  /// - Parameter isVerbatim: whether to treat comments as code too.
  package init(_ original: String, isVerbatim: Bool = false) {
    source = original + "\n"
    var lines: [Line] = []
    var start = source.startIndex
    for (number, line) in zip(1..., source.lines) {
      guard let code = isVerbatim ? line : Self.code(in: line) else { continue }
      let above = source[start..<line.startIndex]
      lines.append(Line(number: number, leadingComments: above, code: code, trailingComment: line[code.endIndex...]))
      start = source.index(after: line.endIndex)
    }
    self.lines = lines
    text = lines.map(\.code).joined(separator: "\n")
  }

  /// Parses a file only once, because dozens of bugs edit it.
  static func cached(_ original: String) -> UncommentedCode {
    if let known = cache.withLock({ $0[original] }) { return known }
    let code = UncommentedCode(original)
    cache.withLock { $0[original] = code }
    return code
  }

  /// The 0-based line of `text` that contains a position.
  func lineIndex(at position: String.Index) -> Int { String(text[..<position]).byteRanges(of: "\n").count }

  /// Returns a line without its comment; nil if it has nothing else.
  private static func code(in line: Substring) -> Substring? {
    guard line.containsBytes("//"), !HoleMarkers.isMarker(line),
      let comment = line.indices.first(where: { line[$0...].hasPrefix("//") && !endsInLiteral(line[..<$0]) })
    else { return line }
    return line[..<comment].lastIndex { !$0.isWhitespace }.map { line[...$0] }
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
