import Course

/// The structure of some code, regardless of names, comments, layout and the order of functions. Each token contributes
/// the hash of the token sequence that starts with it.
struct Fingerprint {
  private(set) var hashes: Set<UInt64> = []

  private static let tokensPerHash = 16

  init(of bodies: [FunctionBody]) {
    for body in bodies {
      let codes = body.tokens.filter { $0 != "self" && $0 != ";" }.map(Self.code)
      hashes.formUnion(codes.indices.map { Self.hash(codes[$0...].prefix(Self.tokensPerHash)) })
    }
  }

  /// Operators and keywords stand for themselves. All names are equal, and so are all numbers and all strings.
  private static func code(of token: Token) -> UInt64 {
    switch token.kind {
    case .identifier where !keywords.contains(token.text): 1
    case .number: 2
    case .stringLiteral: 3
    default: hash(token.text.utf8.map(UInt64.init)[...])
    }
  }

  /// FNV-1a.
  private static func hash(_ codes: ArraySlice<UInt64>) -> UInt64 {
    codes.reduce(14_695_981_039_346_656_037) { ($0 ^ $1) &* 1_099_511_628_211 }
  }

  private static let keywords: Set<Substring> = [
    "case", "default", "else", "false", "for", "func", "guard", "if", "in", "nil", "return", "switch", "throw", "true",
    "try", "where", "while",
  ]
}
