/// The declaration of a method or property, as far as it can be understood from its tokens.
struct Member {
  /// A property's name, or a method's name and argument labels, as in `compact(through:_:)`.
  let signature: String
  /// The tokens of its type or result. For a property without a type annotation, those of its initial value.
  let type: [Substring]
  /// The modifiers, followed by `func`, `var` or `let`.
  let introducer: [Token]
  /// The commas that separate a property from others in the same declaration.
  var commaBefore: Token?
  var commaAfter: Token?

  var isProperty: Bool { introducer.last?.text != "func" }

  /// Whether it has the type that a requirement with the same signature needs.
  func hasType(of requirement: Member) -> Bool {
    guard isProperty else { return requirement.type.allSatisfy(type.contains) }
    return type.first == requirement.type.first && type.contains("?") == requirement.type.contains("?")
  }

  /// Returns the code from which this member was parsed, with the member made public.
  func madePublic(in code: String) -> String {
    let range = introducer[0].range.lowerBound..<introducer[introducer.count - 1].range.upperBound
    let modifiers = "public " + code[range].replacing(/\b(public|package|internal|fileprivate|private)\s+/, with: "")
    let replaced = commaBefore?.range ?? range
    let head = code[..<replaced.lowerBound] + (commaBefore == nil ? "" : "\n  ") + modifiers
    guard let next = commaAfter?.range else { return head + String(code[replaced.upperBound...]) }
    return "\(head)\(code[replaced.upperBound..<next.lowerBound])\n  \(code[range])\(code[next.upperBound...])"
  }
}

// MARK: Parsing

extension Member {
  /// The methods and properties that a declaration declares. One `var` may declare several.
  static func all(in declaration: Declaration) -> [Member] {
    let introducer = Array(declaration.introducer)
    return switch declaration.keyword {
    case "func": [method(declaration.tokens, after: introducer)]
    case "var", "let": properties(declaration.tokens, after: introducer)
    default: []
    }
  }

  private static func method(_ tokens: ArraySlice<Token>, after introducer: [Token]) -> Member {
    var rest = tokens.drop { $0 != "(" }.dropFirst()
    let parameters = rest.takeEnclosed(by: "(", ")")
    let labels = parameters.outermostIndices.filter { $0 == parameters.startIndex || parameters[$0 - 1] == "," }
    return Member(
      signature: "\(tokens.first?.text ?? "")(\(labels.map { "\(parameters[$0].text):" }.joined()))",
      type: rest.prefix { $0 != "{" }.map(\.text), introducer: introducer)
  }

  private static func properties(_ tokens: ArraySlice<Token>, after introducer: [Token]) -> [Member] {
    // A comma between generic arguments is not followed by a name and a type or value.
    let commas = tokens.outermostIndices.filter {
      tokens[$0] == "," && [":", "="].contains(tokens[$0...].dropFirst(2).first?.text)
    }
    return zip([nil] + commas, commas + [nil]).map { previousComma, nextComma in
      let binding = tokens[(previousComma.map { $0 + 1 } ?? tokens.startIndex)...]
      let type = binding.dropFirst(2).drop { $0 == "Vocabulary" }.prefix(2).map { $0.text.trimmingPrefix(".") }
      return Member(
        signature: String(binding.first?.text ?? ""), type: type,
        introducer: introducer, commaBefore: previousComma.map { tokens[$0] }, commaAfter: nextComma.map { tokens[$0] })
    }
  }
}
