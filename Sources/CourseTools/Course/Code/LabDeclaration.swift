/// A declaration in a lab, as far as it can be understood from its tokens.
package struct LabDeclaration: Hashable, Sendable {
  /// The enclosing type; empty at the top level.
  package let owner: String
  /// The name, with a function's argument labels, as in `hasQuorum(where:)`.
  package let signature: String
  /// Whether other modules can use it.
  package let isVisible: Bool

  private static let typeKeywords: Set<Substring> = ["struct", "class", "enum", "protocol", "typealias", "extension"]

  package var name: String { String(signature.prefix { $0 != "(" }) }
  package var qualifiedName: String { owner.isEmpty ? signature : "\(owner).\(signature)" }

  /// The types, functions and properties in a file, including those of nested types.
  package static func all(in code: String) -> [LabDeclaration] {
    all(in: Tokenizer.tokens(of: code)[...], of: "", isVisibleByDefault: false)
  }

  private static func all(in body: ArraySlice<Token>, of owner: String, isVisibleByDefault: Bool) -> [LabDeclaration] {
    func isVisible(_ modifiers: some Sequence<Token>) -> Bool {
      let words = modifiers.map(\.text).joined(separator: " ").replacing("private ( set )", with: "")
      if words.contains("public") || words.contains("package") { return true }
      return isVisibleByDefault && !words.contains("private") && !words.contains("internal")
    }
    let members = Member.all(in: body).map {
      LabDeclaration(owner: owner, signature: $0.signature, isVisible: isVisible($0.introducer))
    }
    let starts = body.outermostIndices.dropLast().filter { typeKeywords.contains(body[$0].text) }
    return members
      + starts.flatMap { start -> [LabDeclaration] in
        let name = String(body[start + 1].text)
        let isTypeVisible = isVisible(body[..<start].suffix(2).filter { $0.kind == .identifier })
        let type = LabDeclaration(owner: owner, signature: name, isVisible: isTypeVisible)
        guard body[start] != "typealias" else { return [type] }
        var rest = body[start...].drop { $0 != "{" }.dropFirst()
        let isExtension = body[start] == "extension"
        let nested = all(
          in: rest.takeEnclosed(by: "{", "}"), of: name, isVisibleByDefault: isExtension && isTypeVisible)
        return isExtension ? nested : [type] + nested
      }
  }

  /// The number of places in which some code appears to use the declaration. Only its name and its first argument label
  /// are compared, because types are unknown.
  package func useCount(in tokens: [Token]) -> Int {
    let labels = signature.dropFirst(name.count + 1).dropLast().split(separator: ":")
    return tokens.indices.count { index in
      guard tokens[index].kind == .identifier, tokens[index].text.trimmingPrefix(".") == name else { return false }
      let following = tokens[(index + 1)...].prefix(3).map(\.text)
      guard let label = labels.first, following.first == "(" else { return true }
      return following.last == ":" ? following[1] == label : label == "_"
    }
  }
}
