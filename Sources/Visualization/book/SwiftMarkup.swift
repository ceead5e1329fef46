import Console
import Course

/// Highlights Swift code and links the first mention of each type or shared scenario to its declaration.
struct SwiftMarkup {
  let references: References

  func markup(of code: String) -> Markup {
    highlighted(code).flatMap { [trivia($0.trivia), $0.token] }.joined()
  }

  /// Renders code in rows, each with a comment as prose, and the lines up to the next comment.
  func rows(of code: String) -> Markup {
    var rows = [CommentedRow()]
    for (gap, token) in highlighted(code + "\n") {
      var start = gap.startIndex
      for line in gap.containsBytes("//") ? gap.commentLines(isAtStart: start == code.startIndex) : [] {
        rows[rows.count - 1].code.append(trivia(gap[start..<line.startIndex]))
        if rows[rows.count - 1].hasCode { rows.append(CommentedRow()) }
        rows[rows.count - 1].comment.append(line)
        start = line.endIndex
      }
      rows[rows.count - 1].code += [trivia(gap[start...]), token]
    }
    return rows.map(\.markup).joined()
  }

  /// Returns each token's markup with the white space and comments before it. The last element has no token.
  private func highlighted(_ code: String) -> [(trivia: Substring, token: Markup)] {
    var pieces: [(trivia: Substring, token: Markup)] = []
    var end = code.startIndex
    var seen: Set<Substring> = []
    for token in Tokenizer.tokens(of: code) {
      let isNew = seen.insert(token.text).inserted
      let names = code[..<token.range.lowerBound].hasSuffix("scenarios") ? references.scenarios : references.types
      pieces.append((code[end..<token.range.lowerBound], markup(of: token, linking: isNew ? names : [:])))
      end = token.range.upperBound
    }
    return pieces + [(code[end...], "")]
  }

  /// Renders a comment, or white space, which needs no escaping.
  private func trivia(_ text: Substring) -> Markup {
    text.utf8.contains(UInt8(ascii: "/")) ? "<i>\(String(text))</i>" : Markup(stringLiteral: String(text))
  }

  private func markup(of token: Token, linking names: [String: String]) -> Markup {
    let text = String(token.text)
    switch token.kind {
    case .identifier where token.isKeyword: return "<b>\(text)</b>"
    case .identifier:
      guard let address = names[text] else { return "\(text)" }
      return "<a href=\"\(address)\">\(text)</a>"
    case .stringLiteral: return "<q>\(text)</q>"
    case .number, .punctuation, .operatorSymbol: return "\(text)"
    }
  }
}

extension Substring {
  /// The lines of some trivia that hold only a `//` comment, each with its indentation and its line feed.
  ///
  /// - Parameter isAtStart: whether the trivia begins a line. Otherwise, it begins with the rest of a line of code.
  fileprivate func commentLines(isAtStart: Bool) -> [Substring] {
    split(separator: "\n", omittingEmptySubsequences: false).dropFirst(isAtStart ? 0 : 1).dropLast()
      .filter { $0.trimmed.hasPrefix("//") }.map { self[$0.startIndex...$0.endIndex] }
  }
}
