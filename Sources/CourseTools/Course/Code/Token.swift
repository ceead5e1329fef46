import Console

/// A Swift token, as used for mutation testing. White space and comments are not tokens.
package struct Token: Equatable {
  package enum Kind {
    /// An identifier or keyword, including any leading dot: `term`, `guard`, `.next`.
    case word
    case number
    /// A string literal, including its quotes.
    case text
    /// One of `(`, `)`, `[`, `]`, `{`, `}`, `,`, `:`, `;`.
    case mark
    /// An operator: `<=`, `!`, `...`, `->`.
    case sign
  }

  package let kind: Kind
  package let text: Substring
  /// Whether white space or a file boundary precedes and follows the token.
  package let hasSpaceBefore: Bool
  package let hasSpaceAfter: Bool

  package var range: Range<String.Index> { text.startIndex..<text.endIndex }

  /// Whether the token is a binary operator, which has white space on both sides.
  package var isInfix: Bool { kind == .sign && hasSpaceBefore && hasSpaceAfter }

  package static func == (token: Token, text: String) -> Bool { token.text == text }
  package static func != (token: Token, text: String) -> Bool { token.text != text }
  package static func ~= (text: String, token: Token) -> Bool { token.text == text }
}

/// Splits Swift code into tokens. It supports only the subset of the language that the lessons use.
package struct Tokenizer {
  private let code: String
  private var place: String.Index

  package static func tokens(of code: String) -> [Token] {
    var tokenizer = Tokenizer(code: code)
    var tokens: [Token] = []
    while let token = tokenizer.next() { tokens.append(token) }
    return tokens
  }

  private init(code: String) {
    self.code = code
    place = code.startIndex
  }

  private mutating func next() -> Token? {
    skipSpaceAndComments()
    guard place < code.endIndex else { return nil }
    let start = place
    let kind = scan()
    return Token(
      kind: kind, text: code[start..<place],
      hasSpaceBefore: start == code.startIndex || code[code.index(before: start)].isWhitespace,
      hasSpaceAfter: place == code.endIndex || code[place].isWhitespace)
  }

  private var rest: Substring { code[place...] }

  private mutating func skipSpaceAndComments() {
    while place < code.endIndex {
      if code[place].isWhitespace {
        place = code.index(after: place)
      } else if rest.hasPrefix("//") {
        place = rest.firstIndex(where: \.isNewline) ?? code.endIndex
      } else if rest.hasPrefix("/*") {
        place = rest.firstRange(of: "*/")?.upperBound ?? code.endIndex
      } else {
        return
      }
    }
  }

  private mutating func scan() -> Token.Kind {
    let first = code[place]
    if first == "\"" {
      scanText()
      return .text
    }
    if first.isNumber {
      skip { $0.isHexDigit || $0 == "_" || $0 == "x" || $0 == "b" || $0 == "o" }
      return .number
    }
    if Self.isInName(first) || first == "." && isBeforeName {
      place = code.index(after: place)
      skip(while: Self.isInName)
      return .word
    }
    if "()[]{},:;".contains(first) {
      place = code.index(after: place)
      return .mark
    }
    let start = place
    skip { "+-*/%=<>!&|^~?.".contains($0) }
    // Treat any other character as a single-character operator.
    if place == start { place = code.index(after: place) }
    return .sign
  }

  private var isBeforeName: Bool { rest.dropFirst().first.map { Self.isInName($0) } ?? false }

  private static func isInName(_ character: Character) -> Bool {
    character.isLetter || character.isNumber || "_$@#`".contains(character)
  }

  private mutating func skip(while isIncluded: (Character) -> Bool) {
    place = rest.firstIndex { !isIncluded($0) } ?? code.endIndex
  }

  /// Skips a single-line or multiline string literal, including its interpolations.
  private mutating func scanText() {
    let quote = rest.hasPrefix("\"\"\"") ? "\"\"\"" : "\""
    place = code.index(place, offsetBy: quote.count)
    while place < code.endIndex, !rest.hasPrefix(quote) {
      if rest.hasPrefix("\\(") {
        skipInterpolation()
      } else {
        let length = code[place] == "\\" ? 2 : 1
        place = code.index(place, offsetBy: length, limitedBy: code.endIndex) ?? code.endIndex
      }
    }
    place = code.index(place, offsetBy: quote.count, limitedBy: code.endIndex) ?? code.endIndex
  }

  private mutating func skipInterpolation() {
    place = code.index(place, offsetBy: 2)
    var depth = 1
    while place < code.endIndex, depth > 0 {
      switch code[place] {
      case "\"": scanText()
      case let character:
        depth += character == "(" ? 1 : character == ")" ? -1 : 0
        place = code.index(after: place)
      }
    }
  }
}
