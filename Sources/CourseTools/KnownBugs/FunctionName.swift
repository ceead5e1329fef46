import Console

/// Finds the function around a line of the course's own sources, which are indented by two spaces.
enum FunctionName {
  /// The function that contains a 1-based line of a source file; nil if there is none.
  ///
  /// Nesting is inferred from indentation. Of nested declarations, the outermost one is returned.
  static func at(line: Int, in text: String) -> String? {
    var indentation = Int.max
    var function: String?
    for line in text.lines.prefix(line).reversed() where !line.trimmed.isEmpty {
      let lineIndentation = line.prefix { $0 == " " }.count
      guard lineIndentation < indentation else { continue }
      function = declared(in: line) ?? function
      // A closing bracket belongs to a line with the same indentation.
      indentation = line.trimmed.hasPrefix(")") || line.trimmed.hasPrefix("}") ? lineIndentation + 1 : lineIndentation
    }
    return function
  }

  private static let modifiers: Set = ["public", "package", "private", "fileprivate", "static", "mutating"]

  /// The name of the function, initializer, subscript or computed property that a line declares. Only lines indented
  /// by at most four spaces can declare a member.
  private static func declared(in line: some StringProtocol) -> String? {
    guard line.prefix(while: { $0 == " " }).count <= 4, !line.contains("//") else { return nil }
    let words = line.split(whereSeparator: { !$0.isLetter && !$0.isNumber }).map { String($0) }
      .drop { modifiers.contains($0) }
    switch words.first {
    case "func": return words.dropFirst().first
    case "init", "subscript": return words.first
    case "var", "let": return line.contains("{") ? words.dropFirst().first : nil
    default: return nil
    }
  }
}
