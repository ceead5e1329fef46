import Course

/// Finds all mutations of a file.
///
/// It works on tokens without type information, so some of its edits do not compile. The compiler filters those out.
struct Mutator {
  let code: String
  let tokens: [Token]
  /// Maps the index of each bracket token to the index of its matching bracket.
  let partner: [Int: Int]

  init(_ code: String) {
    self.code = code
    tokens = Tokenizer.tokens(of: code)
    var partner: [Int: Int] = [:]
    var open: [Int] = []
    for (place, token) in tokens.enumerated() where token.kind == .mark {
      if "([{".contains(token.text) { open.append(place) }
      if ")]}".contains(token.text), let start = open.popLast() {
        (partner[start], partner[place]) = (place, start)
      }
    }
    self.partner = partner
  }

  /// The kinds of mutation.
  static let kinds = ["arguments", "bound", "condition", "constant", "name", "operator", "statement"]

  /// All distinct mutations, in source order.
  var mutations: [Mutation] {
    let all = operators + conditions + returns + statements + calls
    var known: Set<String> = []
    return all.filter { $0.text != code && known.insert($0.text).inserted }
      .enumerated().sorted { ($0.element.line, $0.offset) < ($1.element.line, $1.offset) }.map(\.element)
  }

  func mutation(_ kind: String, _ range: Range<String.Index>, _ replacement: String) -> Mutation {
    Mutation(kind, in: code, replacing: range, with: replacement)
  }

  /// The text from one token to another, both included.
  func range(_ first: Int, _ last: Int) -> Range<String.Index> {
    tokens[first].range.lowerBound..<tokens[last].range.upperBound
  }

  func text(_ first: Int, _ last: Int) -> Substring { code[range(first, last)] }

  /// Whether a line break follows a token.
  func isLineEnd(after place: Int) -> Bool {
    guard place + 1 < tokens.count else { return true }
    return code[tokens[place].range.upperBound..<tokens[place + 1].range.lowerBound].contains("\n")
  }

  /// The index after a token or, for an opening bracket, after its matching bracket.
  func next(after place: Int) -> Int {
    guard tokens[place].kind == .mark, let end = partner[place], end > place else { return place + 1 }
    return end + 1
  }
}

// MARK: Operators and constants

extension Mutator {
  private static let infixes: [String: (kind: String, others: [String])] = [
    "<": ("bound", ["<="]), "<=": ("bound", ["<"]), ">": ("bound", [">="]), ">=": ("bound", [">"]),
    "..<": ("bound", ["..."]), "...": ("bound", ["..<"]), "==": ("condition", ["!="]), "!=": ("condition", ["=="]),
    "&&": ("operator", ["||"]), "||": ("operator", ["&&"]), "+": ("operator", ["-"]), "-": ("operator", ["+"]),
    "+=": ("operator", ["-="]), "-=": ("operator", ["+="]),
  ]

  /// Pairs of names that are easily confused.
  private static let siblings: [(String, String)] = [
    (".voters", ".members"), (".learners", ".voters"), (".matchIndex", ".nextIndex"), (".commitIndex", ".last.index"),
    (".first", ".last"), (".prefix", ".suffix"), (".dropFirst", ".dropLast"), (".removeFirst", ".removeLast"),
    (".lowerBound", ".upperBound"), (".union", ".intersection"), (".election", ".heartbeat"),
  ]

  /// Replaces operators, increments numbers, removes `+ 1`, `.next` and `!`, flips Boolean literals, and substitutes
  /// similar names.
  fileprivate var operators: [Mutation] { tokens.indices.flatMap { operators(at: $0) } }

  private func operators(at place: Int) -> [Mutation] {
    let token = tokens[place]
    switch token.kind {
    case .sign: return signs(at: place)
    case .number:
      guard let number = Int(token.text) else { return [] }
      return [mutation("bound", token.range, "\(number + 1)")]
    case .word: return words(at: place)
    case .mark, .text: return []
    }
  }

  private func signs(at place: Int) -> [Mutation] {
    let token = tokens[place]
    let isRange = token == "..<" || token == "..."
    if token.isInfix || isRange, let (kind, others) = Self.infixes[String(token.text)] {
      return others.map { mutation(kind, token.range, $0) } + shift(at: place)
    }
    let isPrefix = token == "!" && !token.hasSpaceAfter && (token.hasSpaceBefore || isOpened(before: place))
    return isPrefix ? [mutation("condition", token.range, "")] : []
  }

  /// Drops `+ 1` and `- 1`.
  private func shift(at place: Int) -> [Mutation] {
    guard place > 0, ["+", "-"].contains(tokens[place].text), place + 1 < tokens.count, tokens[place + 1] == "1" else {
      return []
    }
    return [mutation("bound", tokens[place - 1].range.upperBound..<tokens[place + 1].range.upperBound, "")]
  }

  private func words(at place: Int) -> [Mutation] {
    let token = tokens[place]
    switch token.text {
    case ".next", ".previous": return [mutation("bound", token.range, "")]
    case "true": return [mutation("constant", token.range, "false")]
    case "false": return [mutation("constant", token.range, "true")]
    case "min", "max":
      guard place + 1 < tokens.count, tokens[place + 1] == "(" else { return [] }
      return [mutation("bound", token.range, token == "min" ? "max" : "min")]
    case let name:
      let others = Self.siblings.flatMap { $0 == name ? [$1] : $1 == name ? [$0] : [] }
      return others.map { mutation("name", token.range, $0) }
    }
  }

  private func isOpened(before place: Int) -> Bool {
    place > 0 && tokens[place - 1].kind == .mark && "([{,".contains(tokens[place - 1].text)
  }
}

// MARK: Conditions

extension Mutator {
  /// Negates each condition of an `if`, `guard`, `while` or ternary expression.
  fileprivate var conditions: [Mutation] { tokens.indices.flatMap { clauses(at: $0) + choice(at: $0) } }

  private func clauses(at place: Int) -> [Mutation] {
    guard ["if", "guard", "while"].contains(tokens[place].text) else { return [] }
    var mutations: [Mutation] = []
    var start = place + 1
    var end = start
    while end < tokens.count {
      let token = tokens[end]
      let isEnd = token == "{" || token == "else"
      if isEnd || token == "," {
        if end > start { mutations += negation(start, end - 1) }
        if isEnd { break }
        start = end + 1
      }
      end = token == "{" ? end + 1 : next(after: end)
    }
    return mutations
  }

  private func negation(_ first: Int, _ last: Int) -> [Mutation] {
    guard !["let", "var", "case", "#available"].contains(tokens[first].text) else { return [] }
    return [mutation("condition", range(first, last), "!(\(text(first, last)))")]
  }

  /// Negates the condition of `a ? b : c`. The condition starts after the nearest token with lower precedence.
  private func choice(at place: Int) -> [Mutation] {
    guard tokens[place] == "?", tokens[place].isInfix, place > 0 else { return [] }
    var start = place
    while start > 0 {
      let before = start - 1
      let token = tokens[before]
      if token.kind == .mark, let open = partner[before], open < before {
        start = open
        continue
      }
      if ["return", "in", "=", "+=", "->", "??", "?", "else"].contains(token.text) || token.kind == .mark { break }
      if isLineEnd(after: before), !isContinued(at: start) { break }
      start = before
    }
    return start < place ? negation(start, place - 1) : []
  }

  /// Whether a token continues the expression on the previous line.
  func isContinued(at place: Int) -> Bool {
    tokens[place].isInfix || tokens[place].text.hasPrefix(".")
  }
}
