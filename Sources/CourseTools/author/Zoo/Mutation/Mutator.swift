import Course

/// Finds all mutations of a file.
///
/// It works on tokens without type information, so some of its edits do not compile. The compiler filters those out.
struct Mutator {
  let code: String
  let tokens: [Token]
  /// Maps the index of each bracket token to the index of its matching bracket.
  let matchingBracket: [Int: Int]

  init(_ code: String) {
    self.code = code
    tokens = Tokenizer.tokens(of: code)
    var matchingBracket: [Int: Int] = [:]
    var open: [Int] = []
    for (index, token) in tokens.enumerated() where token.kind == .punctuation {
      if "([{".contains(token.text) { open.append(index) }
      if ")]}".contains(token.text), let start = open.popLast() {
        matchingBracket[start] = index
        matchingBracket[index] = start
      }
    }
    self.matchingBracket = matchingBracket
  }

  /// The kinds of mutation.
  static let kinds = ["arguments", "bound", "condition", "constant", "name", "operator", "statement"]

  /// All distinct mutations, in source order.
  var mutations: [Mutation] {
    let all = tokenMutations + conditionMutations + returnMutations + statementMutations + argumentSwaps
    var seen: Set<String> = []
    return all.filter { $0.text != code && seen.insert($0.text).inserted }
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
  func isLineEnd(after index: Int) -> Bool {
    guard index + 1 < tokens.count else { return true }
    return code[tokens[index].range.upperBound..<tokens[index + 1].range.lowerBound].contains("\n")
  }

  /// The index after a token or, for an opening bracket, after its matching bracket.
  func next(after index: Int) -> Int {
    guard tokens[index].kind == .punctuation, let end = matchingBracket[index], end > index else { return index + 1 }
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
  private static let confusableNames: [(String, String)] = [
    (".voters", ".members"), (".learners", ".voters"), (".matchIndex", ".nextIndex"), (".commitIndex", ".last.index"),
    (".first", ".last"), (".prefix", ".suffix"), (".dropFirst", ".dropLast"), (".removeFirst", ".removeLast"),
    (".lowerBound", ".upperBound"), (".union", ".intersection"), (".election", ".heartbeat"),
  ]

  /// Replaces operators, increments numbers, removes `+ 1`, `.next` and `!`, flips Boolean literals, and substitutes
  /// similar names.
  fileprivate var tokenMutations: [Mutation] { tokens.indices.flatMap { tokenMutations(at: $0) } }

  private func tokenMutations(at index: Int) -> [Mutation] {
    let token = tokens[index]
    switch token.kind {
    case .operatorSymbol: return operatorMutations(at: index)
    case .number:
      guard let number = Int(token.text) else { return [] }
      return [mutation("bound", token.range, "\(number + 1)")]
    case .identifier: return identifierMutations(at: index)
    case .punctuation, .stringLiteral: return []
    }
  }

  private func operatorMutations(at index: Int) -> [Mutation] {
    let token = tokens[index]
    let isRange = token == "..<" || token == "..."
    if token.isInfix || isRange, let (kind, others) = Self.infixes[String(token.text)] {
      return others.map { mutation(kind, token.range, $0) } + offByOneMutations(at: index)
    }
    let isPrefix = token == "!" && !token.hasSpaceAfter && (token.hasSpaceBefore || hasOpeningDelimiter(before: index))
    return isPrefix ? [mutation("condition", token.range, "")] : []
  }

  /// Drops `+ 1` and `- 1`.
  private func offByOneMutations(at index: Int) -> [Mutation] {
    guard index > 0, ["+", "-"].contains(tokens[index].text), index + 1 < tokens.count, tokens[index + 1] == "1" else {
      return []
    }
    return [mutation("bound", tokens[index - 1].range.upperBound..<tokens[index + 1].range.upperBound, "")]
  }

  private func identifierMutations(at index: Int) -> [Mutation] {
    let token = tokens[index]
    switch token.text {
    case ".next", ".previous": return [mutation("bound", token.range, "")]
    case "true": return [mutation("constant", token.range, "false")]
    case "false": return [mutation("constant", token.range, "true")]
    case "min", "max":
      guard index + 1 < tokens.count, tokens[index + 1] == "(" else { return [] }
      return [mutation("bound", token.range, token == "min" ? "max" : "min")]
    case let name:
      let others = Self.confusableNames.compactMap { one, other -> String? in
        if one == name { return other }
        return other == name ? one : nil
      }
      return others.map { mutation("name", token.range, $0) }
    }
  }

  private func hasOpeningDelimiter(before index: Int) -> Bool {
    index > 0 && tokens[index - 1].kind == .punctuation && "([{,".contains(tokens[index - 1].text)
  }
}

// MARK: Conditions

extension Mutator {
  /// Negates each condition of an `if`, `guard`, `while` or ternary expression.
  fileprivate var conditionMutations: [Mutation] {
    tokens.indices.flatMap { clauseMutations(at: $0) + ternaryMutations(at: $0) }
  }

  private func clauseMutations(at index: Int) -> [Mutation] {
    guard ["if", "guard", "while"].contains(tokens[index].text) else { return [] }
    var mutations: [Mutation] = []
    var start = index + 1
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
  private func ternaryMutations(at index: Int) -> [Mutation] {
    guard tokens[index] == "?", tokens[index].isInfix, index > 0 else { return [] }
    var start = index
    while start > 0 {
      let before = start - 1
      let token = tokens[before]
      if token.kind == .punctuation, let open = matchingBracket[before], open < before {
        start = open
        continue
      }
      if ["return", "in", "=", "+=", "->", "??", "?", "else"].contains(token.text) || token.kind == .punctuation {
        break
      }
      if isLineEnd(after: before), !isContinued(at: start) { break }
      start = before
    }
    return start < index ? negation(start, index - 1) : []
  }

  /// Whether a token continues the expression on the previous line.
  func isContinued(at index: Int) -> Bool {
    tokens[index].isInfix || tokens[index].text.hasPrefix(".")
  }
}
