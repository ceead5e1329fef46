import Console

/// The text of one function, from the start of its first line. Ranges are in UTF-16 code units from there.
struct FunctionText {
  /// The 1-based line on which it starts.
  let line: Int
  let text: Substring
  let flow: ControlFlow
  private let file: TokenizedFile
  private let tokens: ArraySlice<Token>

  init(_ tokens: Range<Int>, in file: TokenizedFile) {
    self.file = file
    self.tokens = file.tokens[tokens]
    flow = ControlFlow(of: self.tokens)
    line = file.line(ofToken: tokens.lowerBound)
    text = file.text[file.lines[line - 1].startIndex..<file.tokens[tokens.upperBound - 1].range.upperBound]
  }

  /// The first paragraph of the doc comment.
  var summary: String {
    let above = file.lines[..<(line - 1)].reversed().lazy.map(\.trimmed).drop { $0.hasPrefix("@") }
    let comment = Array(above.prefix { $0.hasPrefix("///") }).reversed().map { $0.dropFirst(3).trimmed }
    return comment.prefix { !$0.isEmpty }.joined(separator: " ")
  }

  var keywords: [Range<Int>] { tokens.filter(\.isKeyword).map { offsets(from: $0, through: $0) } }

  /// The comments between its tokens. Consecutive ones form one range.
  var comments: [Range<Int>] {
    zip(tokens, tokens.dropFirst()).compactMap { before, after in
      let gap = file.text.utf8[before.range.upperBound..<after.range.lowerBound]
      guard let start = gap.firstIndex(of: UInt8(ascii: "/")), let last = gap.lastIndex(where: { $0 > 0x20 }) else {
        return nil
      }
      return offsets(of: start..<gap.index(after: last))
    }
  }

  /// The `else` block of each `guard`, including its braces.
  var guardBlocks: [Range<Int>] {
    flow.statements.filter { flow.tokens[$0.keyword] == "guard" }.map { range(ofTokens: $0.block) }
  }

  /// Returns the extent of some tokens, which are counted from the function's first.
  func range(ofTokens range: Range<Int>) -> Range<Int> {
    offsets(
      from: tokens[tokens.startIndex + range.lowerBound], through: tokens[tokens.startIndex + range.upperBound - 1])
  }

  private func offsets(from first: Token, through last: Token) -> Range<Int> {
    offsets(of: first.range.lowerBound..<last.range.upperBound)
  }

  private func offsets(of range: Range<String.Index>) -> Range<Int> {
    let start = file.text.utf16.distance(from: text.startIndex, to: range.lowerBound)
    return start..<start + file.text.utf16.distance(from: range.lowerBound, to: range.upperBound)
  }
}
