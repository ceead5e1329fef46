import Course

/// The code of a function, an initializer or a computed property.
struct FunctionBody {
  let name: Substring
  /// The tokens between its braces, without placeholders and calls that only help with debugging.
  private(set) var tokens: [Token] = []
  private(set) var hasHole = false

  private static let ignoredCalls: Set<Substring> = ["hole", "print", "debugPrint", "assert", "precondition"]

  /// The bodies in a file, which need not compile.
  static func all(in text: String) -> [FunctionBody] {
    // The tokenizer recurses into string interpolations, which a submission may nest to any depth.
    var rest = Tokenizer.tokens(of: text.replacing("\\(", with: "("))[...]
    var bodies: [FunctionBody] = []
    var name: Substring?
    while let token = rest.popFirst() {
      switch token {
      case "func", "var", "let": name = rest.first?.text
      case "init", "subscript": name = token.text
      case "struct", "class", "enum", "extension", "protocol": name = nil
      case "{": if let name { bodies.append(FunctionBody(name, rest.takeEnclosed(by: "{", "}"))) }
      default: break
      }
    }
    return bodies
  }

  private init(_ name: Substring, _ code: ArraySlice<Token>) {
    self.name = name
    var rest = code
    while let token = rest.popFirst() {
      guard Self.ignoredCalls.contains(token.text), rest.first?.text == "(" else {
        tokens.append(token)
        continue
      }
      hasHole = hasHole || token == "hole"
      rest.removeFirst()
      _ = rest.takeEnclosed(by: "(", ")")
    }
  }
}
