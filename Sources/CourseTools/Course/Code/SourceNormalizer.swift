import Console

/// Removes the text for people from a Swift file or a points table, so that two versions can be compared by behavior.
package enum SourceNormalizer {
  package static func normalize(_ text: String, at path: String) -> String {
    path.hasSuffix(".swift") ? withoutProse(code: text) : withoutProse(table: text)
  }

  /// Removes layout, comments, the titles and sections of tests, and string literals that are sentences.
  private static func withoutProse(code: String) -> String {
    let tokens = Tokenizer.tokens(of: code)
    return tokens.indices.map { index in
      let text = tokens[index].text
      guard tokens[index].kind == .stringLiteral else { return text }
      let isTitle = index >= 2 && ["@Test", "@Suite", ".graded"].contains(tokens[index - 2].text)
      let isSentence = text.count { $0 == " " } >= 2 && text.last { $0 != "\"" && !$0.isWhitespace } == "."
      return isTitle || isSentence ? "\"\"" : text
    }.joined(separator: " ")
  }

  /// Removes the layout and the comments of a points table.
  private static func withoutProse(table: String) -> String {
    table.lines.flatMap { $0.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace) }.joined(separator: " ")
  }
}
