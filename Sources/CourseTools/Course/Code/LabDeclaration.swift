/// The name and visibility of a declaration in a lab, by which two versions of the lab are compared.
package struct LabDeclaration: Hashable, Sendable {
  /// The enclosing type; empty at the top level.
  package let owner: String
  /// The name, with a function's argument labels, as in `hasQuorum(where:)`.
  package let signature: String
  /// Whether other modules can use it.
  package let isVisible: Bool

  package var name: String { String(signature.prefix { $0 != "(" }) }
  package var qualifiedName: String { owner.isEmpty ? signature : "\(owner).\(signature)" }

  /// The types, functions and properties in a file, including those of nested types.
  package static func all(in code: String) -> [LabDeclaration] {
    let declarations = Declaration.all(in: code)
    let visibleExtensions = declarations.filter { $0.keyword == "extension" && ($0.has("public") || $0.has("package")) }
    let visibleByDefault = Set(visibleExtensions.flatMap(declarations.members).map(\.introducer.startIndex))
    return declarations.filter { $0.keyword != "extension" }.flatMap { declaration -> [LabDeclaration] in
      let isVisible =
        visibleByDefault.contains(declaration.introducer.startIndex)
        ? !["private", "fileprivate", "internal"].contains(where: declaration.has)
        : ["open", "public", "package"].contains(where: declaration.has)
      let signatures = declaration.isType ? [declaration.name] : Member.all(in: declaration).map(\.signature)
      return signatures.map {
        LabDeclaration(owner: declaration.owners.last ?? "", signature: $0, isVisible: isVisible)
      }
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
