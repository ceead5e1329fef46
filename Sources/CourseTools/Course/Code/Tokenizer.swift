import Console

/// Splits Swift code into tokens. It supports only the subset of the language that the lessons use.
package struct Tokenizer {
  private let code: String
  private var position: String.Index

  package static func tokens(of code: String) -> [Token] {
    var tokenizer = Tokenizer(code: code)
    var tokens: [Token] = []
    while let token = tokenizer.next() { tokens.append(token) }
    return tokens
  }

  private init(code: String) {
    self.code = code
    position = code.startIndex
  }

  private mutating func next() -> Token? {
    skipSpaceAndComments()
    guard position < code.endIndex else { return nil }
    let start = position
    let kind = scan()
    return Token(
      kind: kind, text: code[start..<position],
      hasSpaceBefore: start == code.startIndex || code[code.index(before: start)].isWhitespace,
      hasSpaceAfter: position == code.endIndex || code[position].isWhitespace)
  }

  private var rest: Substring { code[position...] }

  private mutating func skipSpaceAndComments() {
    while position < code.endIndex {
      if code[position].isWhitespace {
        position = code.index(after: position)
      } else if rest.hasPrefix("//") {
        position = rest.firstIndex(where: \.isNewline) ?? code.endIndex
      } else if rest.hasPrefix("/*") {
        skipBlockComment()
      } else {
        return
      }
    }
  }

  private mutating func skipBlockComment() {
    var depth = 0
    repeat {
      let opens = rest.hasPrefix("/*")
      let closes = rest.hasPrefix("*/")
      if opens { depth += 1 }
      if closes { depth -= 1 }
      position = code.index(position, offsetBy: opens || closes ? 2 : 1)
    } while depth > 0 && position < code.endIndex
  }

  private mutating func scan() -> Token.Kind {
    let first = code[position]
    if first == "\"" || first == "#" && rest.drop(while: { $0 == "#" }).first == "\"" {
      scanStringLiteral()
      return .stringLiteral
    }
    if first.isNumber {
      skip { $0.isHexDigit || $0 == "_" || $0 == "x" || $0 == "b" || $0 == "o" }
      return .number
    }
    if first == "`", let end = rest.dropFirst().firstIndex(where: { $0 == "`" || $0.isNewline }), code[end] == "`" {
      position = code.index(after: end)
      return .identifier
    }
    if Self.isIdentifierCharacter(first) || first == "." && isBeforeIdentifier {
      position = code.index(after: position)
      skip(while: Self.isIdentifierCharacter)
      return .identifier
    }
    if "()[]{},:;".contains(first) {
      position = code.index(after: position)
      return .punctuation
    }
    let start = position
    skip { "+-*/%=<>!&|^~?.".contains($0) }
    // Treat any other character as a single-character operator.
    if position == start { position = code.index(after: position) }
    return .operatorSymbol
  }

  private var isBeforeIdentifier: Bool { rest.dropFirst().first.map { Self.isIdentifierCharacter($0) } ?? false }

  private static func isIdentifierCharacter(_ character: Character) -> Bool {
    character.isLetter || character.isNumber || "_$@#`".contains(character)
  }

  private mutating func skip(while isIncluded: (Character) -> Bool) {
    position = rest.firstIndex { !isIncluded($0) } ?? code.endIndex
  }

  /// Skips a string literal of any kind, including its interpolations.
  private mutating func scanStringLiteral() {
    let hashes = String(rest.prefix { $0 == "#" })
    let quote = rest.dropFirst(hashes.count).hasPrefix("\"\"\"") ? "\"\"\"" : "\""
    let closing = quote + hashes
    position = code.index(position, offsetBy: closing.count)
    while position < code.endIndex, !rest.hasPrefix(closing) {
      // A quotation mark in a regular expression must not turn the rest of the file into a string.
      if quote.count == 1, code[position].isNewline { return }
      let isEscape = hashes.isEmpty && code[position] == "\\"
      if isEscape, rest.hasPrefix("\\(") {
        skipInterpolation()
      } else {
        position = code.index(position, offsetBy: isEscape ? 2 : 1, limitedBy: code.endIndex) ?? code.endIndex
      }
    }
    position = code.index(position, offsetBy: closing.count, limitedBy: code.endIndex) ?? code.endIndex
  }

  private mutating func skipInterpolation() {
    position = code.index(position, offsetBy: 2)
    var depth = 1
    while position < code.endIndex, depth > 0 {
      switch code[position] {
      case "\"": scanStringLiteral()
      case let character:
        if character == "(" { depth += 1 }
        if character == ")" { depth -= 1 }
        position = code.index(after: position)
      }
    }
  }
}
