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
    Declaration.all(in: text.replacing("\\(", with: "(")).filter(\.hasBody).flatMap { declaration in
      let name = declaration.name[...]
      var rest = declaration.tokens
      var bodies: [FunctionBody] = []
      while let token = rest.popFirst() {
        if token == "{" { bodies.append(FunctionBody(name, rest.takeEnclosed(by: "{", "}"))) }
      }
      return bodies
    }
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
