import Console
import Course

/// Highlights Swift code and links the first mention of each type or shared scenario to its declaration.
struct SwiftMarkup {
  let references: References

  private static let keywords: Set<Substring> = [
    "as", "borrowing", "case", "catch", "consuming", "continue", "default", "defer", "do", "else", "enum", "extension",
    "false", "fileprivate", "final", "for", "func", "guard", "if", "import", "in", "init", "inout", "is", "let",
    "mutating", "nil", "package", "private", "protocol", "public", "repeat", "return", "self", "Self", "some", "static",
    "struct", "subscript", "switch", "throw", "throws", "true", "try", "typealias", "var", "where", "while",
  ]

  func markup(of code: String) -> Markup {
    var pieces: [Markup] = []
    var end = code.startIndex
    var seen: Set<Substring> = []
    for token in Tokenizer.tokens(of: code) {
      let isNew = seen.insert(token.text).inserted
      let names = code[..<token.range.lowerBound].hasSuffix("scenarios") ? references.scenarios : references.types
      pieces += [trivia(code[end..<token.range.lowerBound]), markup(of: token, linking: isNew ? names : [:])]
      end = token.range.upperBound
    }
    return (pieces + [trivia(code[end...])]).joined()
  }

  /// Renders whitespace or a comment.
  private func trivia(_ text: Substring) -> Markup {
    text.contains("/") ? "<i>\(String(text))</i>" : "\(String(text))"
  }

  private func markup(of token: Token, linking names: [String: String]) -> Markup {
    let text = String(token.text)
    switch token.kind {
    case .identifier where Self.keywords.contains(token.text): return "<b>\(text)</b>"
    case .identifier:
      guard let address = names[text] else { return "\(text)" }
      return "<a href=\"\(address)\">\(text)</a>"
    case .stringLiteral: return "<q>\(text)</q>"
    case .number, .punctuation, .operatorSymbol: return "\(text)"
    }
  }
}

/// Renders a diff, in which removed lines begin with `-` and added lines with `+`.
struct DiffMarkup {
  let lines: [String]

  var markup: Markup {
    let rows = lines.map { line -> Markup in
      switch line.first {
      case "-": "<del>\(line)</del>"
      case "+": "<ins>\(line)</ins>"
      default: "<span>\(line)</span>"
      }
    }
    return "<pre class=\"difference\">\(rows.joined())</pre>"
  }
}
