import Console
import Course

// Mutations that delete statements, replace return values and swap arguments.

extension Mutator {
  private static let declarations: Set = [
    "let", "var", "func", "struct", "enum", "extension", "case", "default", "init", "import", "typealias", "private",
    "fileprivate", "public", "package", "static", "mutating", "switch",
  ]
  private static let types: Set = ["struct", "enum", "class", "extension", "protocol", "actor"]

  // MARK: Statements

  /// Deletes each statement, except declarations.
  var statementMutations: [Mutation] {
    codeBlocks.flatMap { block in
      statementStarts(in: block).flatMap { deleteStatement(from: $0, in: block) }
    }
  }

  /// The opening braces of code blocks, such as the bodies of functions, `if` statements and closures.
  private var codeBlocks: [Int] {
    var blocks: [Int] = []
    var isType = false
    for (index, token) in tokens.enumerated() {
      if token.kind == .identifier, Self.types.contains(String(token.text)) { isType = true }
      guard token == "{" else { continue }
      if !isType { blocks.append(index) }
      isType = false
    }
    return blocks
  }

  /// The first token of each statement in a block. A statement starts a line or follows a case label.
  private func statementStarts(in block: Int) -> [Int] {
    guard let end = matchingBracket[block] else { return [] }
    var statementStarts: [Int] = []
    var index = block + 1
    while index < end {
      if isLineEnd(after: index - 1), !isContinued(at: index), !continuesOnNextLine(after: index - 1) {
        statementStarts.append(index)
      }
      index = next(after: index)
    }
    return statementStarts.flatMap {
      ["case", "default"].contains(tokens[$0].text) ? labelEnd(after: $0, before: end) : [$0]
    }
  }

  /// The token after a case label, if a statement follows on the same line.
  private func labelEnd(after start: Int, before end: Int) -> [Int] {
    var index = start
    while index < end, tokens[index] != ":" { index = next(after: index) }
    return index + 1 < end && !isLineEnd(after: index) ? [index + 1] : []
  }

  /// Whether the statement continues on the next line after this token.
  private func continuesOnNextLine(after index: Int) -> Bool {
    let token = tokens[index]
    return token.kind == .operatorSymbol && token.hasSpaceBefore || token == "," || token == "else"
  }

  private func deleteStatement(from start: Int, in block: Int) -> [Mutation] {
    guard let end = matchingBracket[block], !Self.declarations.contains(String(tokens[start].text)) else { return [] }
    var last = start
    var index = start
    while index < end {
      last = next(after: index) - 1
      index = last + 1
      if isLineEnd(after: last), index < end, !isContinued(at: index), !continuesOnNextLine(after: last) { break }
    }
    // A case must contain at least one statement.
    let followsCaseLabel = tokens[start - 1] == ":"
    return [mutation("statement", range(start, last), followsCaseLabel ? "break" : "")]
  }

  // MARK: Results

  /// Replaces the body of each function that returns a Boolean or an array with a constant. In Boolean functions, also
  /// replaces each returned value.
  var returnMutations: [Mutation] {
    codeBlocks.flatMap { block -> [Mutation] in
      guard let end = matchingBracket[block], end > block + 1 else { return [] }
      if tokens[block - 1] == "Bool" {
        return ["true", "false"].flatMap { constant in
          [replaceBody(block, end, constant)] + returnMutations(from: block, to: end, constant)
        }
      }
      let isList =
        tokens[block - 1] == "]" && matchingBracket[block - 1].map { $0 > 0 && tokens[$0 - 1] == "->" } == true
      return isList ? [replaceBody(block, end, "[]")] : []
    }
  }

  private func replaceBody(_ block: Int, _ end: Int, _ constant: String) -> Mutation {
    mutation("constant", range(block + 1, end - 1), constant)
  }

  private func returnMutations(from block: Int, to end: Int, _ constant: String) -> [Mutation] {
    (block..<end).filter { tokens[$0] == "return" }.compactMap { index in
      var last = index
      while last + 1 < end, !isLineEnd(after: last), tokens[last + 1] != "}" { last = next(after: last + 1) - 1 }
      return last > index ? mutation("constant", range(index + 1, last), constant) : nil
    }
  }

  // MARK: Calls

  /// Swaps each pair of adjacent arguments in a call, keeping the labels in place. `max` and `min` are skipped, because
  /// they are commutative.
  var argumentSwaps: [Mutation] {
    tokens.indices.flatMap { index -> [Mutation] in
      guard tokens[index] == "(", let end = matchingBracket[index], end > index, isCall(at: index) else { return [] }
      let values = arguments(from: index + 1, to: end)
      return zip(values, values.dropFirst()).map { one, other in
        let between = code[tokens[one.last].range.upperBound..<tokens[other.first].range.lowerBound]
        let swapped = text(other.first, other.last) + between + text(one.first, one.last)
        return mutation("arguments", range(one.first, other.last), String(swapped))
      }
    }
  }

  private func isCall(at index: Int) -> Bool {
    guard index > 0, tokens[index - 1].kind == .identifier, !tokens[index].hasSpaceBefore else { return false }
    let name = tokens[index - 1]
    let isDeclared = index > 1 && ["func", "case", "indirect"].contains(tokens[index - 2].text)
    return !isDeclared && !["init", "subscript", "#selector", "max", "min"].contains(name.text)
  }

  /// The first and last token of each argument value in a call.
  private func arguments(from start: Int, to end: Int) -> [(first: Int, last: Int)] {
    var values: [(first: Int, last: Int)] = []
    var first = start
    var index = start
    while index <= end {
      if index == end || tokens[index] == "," {
        let hasLabel = first + 1 < index && tokens[first].kind == .identifier && tokens[first + 1] == ":"
        let value = hasLabel ? first + 2 : first
        if value < index { values.append((value, index - 1)) }
        first = index + 1
      }
      index = index == end ? index + 1 : next(after: index)
    }
    return values
  }
}
