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
  var statements: [Mutation] {
    codeBlocks.flatMap { block in
      starts(in: block).flatMap { drop(from: $0, in: block) }
    }
  }

  /// The opening braces of code blocks, such as the bodies of functions, `if` statements and closures.
  private var codeBlocks: [Int] {
    var blocks: [Int] = []
    var isType = false
    for (place, token) in tokens.enumerated() {
      if token.kind == .word, Self.types.contains(String(token.text)) { isType = true }
      guard token == "{" else { continue }
      if !isType { blocks.append(place) }
      isType = false
    }
    return blocks
  }

  /// The first token of each statement in a block. A statement starts a line or follows a case label.
  private func starts(in block: Int) -> [Int] {
    guard let end = partner[block] else { return [] }
    var starts: [Int] = []
    var place = block + 1
    while place < end {
      if isLineEnd(after: place - 1), !isContinued(at: place), !isOpen(after: place - 1) { starts.append(place) }
      place = next(after: place)
    }
    return starts.flatMap { ["case", "default"].contains(tokens[$0].text) ? labelEnd(after: $0, before: end) : [$0] }
  }

  /// The token after a case label, if a statement follows on the same line.
  private func labelEnd(after start: Int, before end: Int) -> [Int] {
    var place = start
    while place < end, tokens[place] != ":" { place = next(after: place) }
    return place + 1 < end && !isLineEnd(after: place) ? [place + 1] : []
  }

  /// Whether the statement continues on the next line after this token.
  private func isOpen(after place: Int) -> Bool {
    let token = tokens[place]
    return token.kind == .sign && token.hasSpaceBefore || token == "," || token == "else"
  }

  private func drop(from start: Int, in block: Int) -> [Mutation] {
    guard let end = partner[block], !Self.declarations.contains(String(tokens[start].text)) else { return [] }
    var last = start
    var place = start
    while place < end {
      last = next(after: place) - 1
      place = last + 1
      if isLineEnd(after: last), place < end, !isContinued(at: place), !isOpen(after: last) { break }
    }
    // A case must contain at least one statement.
    let follows = tokens[start - 1] == ":"
    return [mutation("statement", range(start, last), follows ? "break" : "")]
  }

  // MARK: Results

  /// Replaces the body of each function that returns a Boolean or an array with a constant. In Boolean functions, also
  /// replaces each returned value.
  var returns: [Mutation] {
    codeBlocks.flatMap { block -> [Mutation] in
      guard let end = partner[block], end > block + 1 else { return [] }
      if tokens[block - 1] == "Bool" {
        return ["true", "false"].flatMap { constant in
          [body(block, end, constant)] + returns(from: block, to: end, constant)
        }
      }
      let isList = tokens[block - 1] == "]" && partner[block - 1].map { $0 > 0 && tokens[$0 - 1] == "->" } == true
      return isList ? [body(block, end, "[]")] : []
    }
  }

  private func body(_ block: Int, _ end: Int, _ constant: String) -> Mutation {
    mutation("constant", range(block + 1, end - 1), constant)
  }

  private func returns(from block: Int, to end: Int, _ constant: String) -> [Mutation] {
    (block..<end).filter { tokens[$0] == "return" }.compactMap { place in
      var last = place
      while last + 1 < end, !isLineEnd(after: last), tokens[last + 1] != "}" { last = next(after: last + 1) - 1 }
      return last > place ? mutation("constant", range(place + 1, last), constant) : nil
    }
  }

  // MARK: Calls

  /// Swaps each pair of adjacent arguments in a call, keeping the labels in place. `max` and `min` are skipped, because
  /// they are commutative.
  var calls: [Mutation] {
    tokens.indices.flatMap { place -> [Mutation] in
      guard tokens[place] == "(", let end = partner[place], end > place, isCall(at: place) else { return [] }
      let values = arguments(from: place + 1, to: end)
      return zip(values, values.dropFirst()).map { one, other in
        let between = code[tokens[one.last].range.upperBound..<tokens[other.first].range.lowerBound]
        let swapped = text(other.first, other.last) + between + text(one.first, one.last)
        return mutation("arguments", range(one.first, other.last), String(swapped))
      }
    }
  }

  private func isCall(at place: Int) -> Bool {
    guard place > 0, tokens[place - 1].kind == .word, !tokens[place].hasSpaceBefore else { return false }
    let name = tokens[place - 1]
    let isDeclared = place > 1 && ["func", "case", "indirect"].contains(tokens[place - 2].text)
    return !isDeclared && !["init", "subscript", "#selector", "max", "min"].contains(name.text)
  }

  /// The first and last token of each argument value in a call.
  private func arguments(from start: Int, to end: Int) -> [(first: Int, last: Int)] {
    var values: [(first: Int, last: Int)] = []
    var first = start
    var place = start
    while place <= end {
      if place == end || tokens[place] == "," {
        let hasLabel = first + 1 < place && tokens[first].kind == .word && tokens[first + 1] == ":"
        let value = hasLabel ? first + 2 : first
        if value < place { values.append((value, place - 1)) }
        first = place + 1
      }
      place = place == end ? place + 1 : next(after: place)
    }
    return values
  }
}
