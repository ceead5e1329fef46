/// The statements and the optional chains of a function. All positions are token indices, counted from its first.
struct ControlFlow {
  /// A statement with a block, such as an `if`.
  struct Statement {
    let keyword: Int
    /// The tokens between the keyword and the block that are not inside brackets.
    let header: [Int]
    /// The block, including its braces. That of a `guard` is its `else` block.
    let block: Range<Int>
  }

  let tokens: [Token]
  /// The statements in the order of their keywords, including nested functions.
  private(set) var statements: [Statement] = []
  /// The part of each optional chain that follows a question mark, including any value that is assigned to it.
  private(set) var optionalChains: [Range<Int>] = []
  /// For each opening bracket, the position after its closing bracket.
  private var bracketEnds: [Int: Int] = [:]

  private static let keywords: Set<Substring> = ["if", "guard", "while", "for", "repeat", "switch", "catch", "func"]

  init(of function: ArraySlice<Token>) {
    tokens = Array(function)
    var opened: [Int] = []
    for index in tokens.indices where tokens[index].kind == .punctuation {
      if ["(", "[", "{"].contains(tokens[index].text) { opened.append(index) }
      if [")", "]", "}"].contains(tokens[index].text), let start = opened.popLast() { bracketEnds[start] = index + 1 }
    }
    for index in tokens.indices.drop(while: { tokens[$0] != "{" }).dropFirst() {
      if let statement = statement(at: index) { statements.append(statement) }
      if startsOptionalChain(at: index) { optionalChains.append(chain(after: index)) }
    }
  }

  /// Returns the position after a token, or after its closing bracket if it opens one.
  func end(of index: Int) -> Int { bracketEnds[index] ?? index + 1 }

  /// Returns the tokens of a range that are not inside brackets. An opening bracket stands for all up to its end.
  func outermost(in range: Range<Int>) -> some Sequence<Int> {
    sequence(first: range.lowerBound, next: end).prefix { $0 < range.upperBound }
  }

  /// Returns the `where` clause of a statement, which may be empty.
  func filter(of statement: Statement) -> Range<Int> {
    (statement.header.first { tokens[$0] == "where" } ?? statement.block.lowerBound)..<statement.block.lowerBound
  }

  /// Returns the `else if` that continues an `if`.
  func alternative(to statement: Statement) -> Statement? {
    statements.first { $0.keyword == statement.block.upperBound + 1 && tokens[$0.keyword - 1] == "else" }
  }

  /// Returns the outermost tokens of each `case` and `default` label of a `switch`.
  func labels(of statement: Statement) -> [[Int]] {
    let body = Array(outermost(in: statement.block.dropFirst().dropLast()))
    return body.indices.compactMap { place in
      let index = body[place]
      let isCondition = ["if", "guard", "while", "for", ","].contains(tokens[index - 1].text)
      guard tokens[index] == "default" || tokens[index] == "case" && !isCondition else { return nil }
      return Array(body[place...].prefix { tokens[$0] != ":" })
    }
  }

  private func statement(at keyword: Int) -> Statement? {
    // A keyword can also be an argument label, and a `while` can end a `repeat` loop.
    guard Self.keywords.contains(tokens[keyword].text), !["(", ","].contains(tokens[keyword - 1].text),
      tokens[keyword] != "while"
        || !statements.contains(where: { tokens[$0.keyword] == "repeat" && $0.block.upperBound == keyword })
    else { return nil }
    let brace = sequence(first: keyword + 1, next: end).lazy.prefix { $0 < tokens.count }.first { index in
      tokens[index] == "{" && (tokens[keyword] == "guard" ? tokens[index - 1] == "else" : !isClosure(at: index))
    }
    return brace.map {
      Statement(keyword: keyword, header: Array(outermost(in: keyword + 1..<$0)), block: $0..<end(of: $0))
    }
  }

  /// Whether a brace in a statement's header opens a trailing closure, which more of the header follows.
  private func isClosure(at brace: Int) -> Bool {
    guard let next = tokens[end(of: brace)...].first else { return false }
    return ["{", ",", "where"].contains(next.text) || next.isInfix || next.text.hasPrefix(".")
  }

  /// Whether a token is the `?` of `a?.b`, `a?[0]`, `a?()` or `a? += 1`.
  private func startsOptionalChain(at index: Int) -> Bool {
    guard tokens[index].kind == .operatorSymbol, tokens[index].text.contains("?"), !tokens[index].hasSpaceBefore,
      !["try", "as"].contains(tokens[index - 1].text), let next = tokens[(index + 1)...].first
    else { return false }
    if !tokens[index].hasSpaceAfter { return next.kind == .identifier || next == "[" || next == "(" }
    // In `var a: A? = b`, it belongs to a type.
    return next.text.hasPrefix(".") || next.isAssignment && tokens[index - 2] != ":"
  }

  private func chain(after start: Int) -> Range<Int> {
    var (index, isAssigned) = (start + 1, false)
    while index < tokens.count, ![",", ";", ")", "]", "}", "else"].contains(tokens[index].text) {
      let token = tokens[index]
      isAssigned = isAssigned || token.isAssignment
      let isMember = !token.hasSpaceBefore && token != ":" || token.text.hasPrefix(".") && !token.isInfix
      let isValue = isAssigned && (token.isInfix || tokens[index - 1].isInfix || !startsLine(index))
      guard isMember || isValue || token == "{" else { break }
      index = end(of: index)
    }
    return start + 1..<index
  }

  private func startsLine(_ index: Int) -> Bool {
    let gap = tokens[index - 1].range.upperBound..<tokens[index].range.lowerBound
    return tokens[index].text.base[gap].contains(where: \.isNewline)
  }
}

extension Token {
  fileprivate var isAssignment: Bool {
    isInfix && text.hasSuffix("=") && !["==", "!=", "<=", ">=", "===", "!==", "~="].contains(text)
  }
}
