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
  private static let keywords: Set<Substring> = ["func", "var", "let"]
  private static let modifiers: Set<Substring> = [
    "public", "package", "internal", "fileprivate", "private", "static", "mutating",
  ]
  private static let otherKeywords: Set<Substring> = ["init", "subscript", "struct", "enum", "class", "typealias"]

  /// The members in the body of a type or an extension.
  static func all(in body: ArraySlice<Token>) -> [Member] {
    let outer = body.outermostIndices
    let starts = outer.filter { keywords.contains(body[$0].text) || otherKeywords.contains(body[$0].text) }
    return zip(starts, starts.dropFirst() + [body.endIndex]).flatMap { start, end -> [Member] in
      guard keywords.contains(body[start].text) else { return [] }
      let (introducer, rest) = (introducer(endingAt: start, in: body), body[start + 1..<end])
      return body[start] == "func" ? [method(rest, after: introducer)] : properties(rest, after: introducer)
    }
  }

  private static func introducer(endingAt keyword: Int, in body: ArraySlice<Token>) -> [Token] {
    var start = keyword
    while true {
      if body[..<start].suffix(3).map(\.text) == ["(", "set", ")"] { start -= 3 }
      guard let token = body[..<start].last, modifiers.contains(token.text) else { return Array(body[start...keyword]) }
      start -= 1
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
    return zip([nil] + commas, commas + [nil]).map { before, after in
      let binding = tokens[(before.map { $0 + 1 } ?? tokens.startIndex)...]
      let type = binding.dropFirst(2).drop { $0 == "Vocabulary" }.prefix(2).map { $0.text.trimmingPrefix(".") }
      return Member(
        signature: String(binding.first?.text ?? ""), type: type,
        introducer: introducer, commaBefore: before.map { tokens[$0] }, commaAfter: after.map { tokens[$0] })
    }
  }
}
