import Console

/// A Swift token. White space and comments are not tokens.
package struct Token: Equatable, Sendable {
  package enum Kind: Sendable {
    /// An identifier or keyword, including any leading dot: `term`, `guard`, `.next`.
    case identifier
    case number
    /// A string literal, including its quotes.
    case stringLiteral
    /// One of `(`, `)`, `[`, `]`, `{`, `}`, `,`, `:`, `;`.
    case punctuation
    /// An operator: `<=`, `!`, `...`, `->`.
    case operatorSymbol
  }

  package let kind: Kind
  package let text: Substring
  /// Whether white space or a file boundary precedes and follows the token.
  package let hasSpaceBefore: Bool
  package let hasSpaceAfter: Bool

  package var range: Range<String.Index> { text.startIndex..<text.endIndex }

  /// Whether the token is a binary operator, which has white space on both sides.
  package var isInfix: Bool { kind == .operatorSymbol && hasSpaceBefore && hasSpaceAfter }

  package var isKeyword: Bool { kind == .identifier && Self.keywords.contains(text) }

  private static let keywords: Set<Substring> = [
    "as", "borrowing", "case", "catch", "consuming", "continue", "default", "defer", "do", "else", "enum", "extension",
    "false", "fileprivate", "final", "for", "func", "guard", "if", "import", "in", "init", "inout", "is", "let",
    "mutating", "nil", "package", "private", "protocol", "public", "repeat", "return", "self", "Self", "some", "static",
    "struct", "subscript", "switch", "throw", "throws", "true", "try", "typealias", "var", "where", "while",
  ]

  package static func == (token: Token, text: String) -> Bool { token.text == text }
  package static func != (token: Token, text: String) -> Bool { token.text != text }
  package static func ~= (text: String, token: Token) -> Bool { token.text == text }
}
