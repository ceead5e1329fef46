/// The conformances and instance members of a type, collected from all of its declarations in a module.
struct TypeOutline {
  /// A top-level type, extension or type alias.
  private struct Part {
    let file: String
    let name: Substring
    /// The protocols that it lists, or the type that it is an alias for.
    let bases: [Substring]
    let members: [Member]
    let isPublicExtension: Bool
  }

  private var parts: [Part] = []

  /// Finds a type in files that are keyed by name. It follows type aliases, and the module's own protocols.
  init(of name: String, in files: [String: String]) {
    var others = files.sorted { $0.key < $1.key }.flatMap(Self.parts)
    while let index = others.firstIndex(where: { $0.name == name || lists($0.name) }) {
      parts.append(others.remove(at: index))
    }
  }

  var exists: Bool { !parts.isEmpty }

  /// Whether one of the type's declarations lists a protocol.
  func lists(_ name: some StringProtocol) -> Bool { parts.contains { $0.bases.contains { $0 == name } } }

  /// The instance members with a signature.
  func members(_ signature: String) -> [(member: Member, file: String, isPublic: Bool)] {
    parts.flatMap { part in
      part.members.filter { $0.signature == signature }.compactMap { member in
        let modifiers = member.introducer.map(\.text)
        let isPublic = modifiers.contains("public") || part.isPublicExtension && !modifiers.contains("private")
        return modifiers.contains("static") ? nil : (member, part.file, isPublic)
      }
    }
  }

  private static func parts(in file: String, _ code: String) -> [Part] {
    let declarations = Declaration.all(in: code)
    return declarations.filter { $0.isType && $0.owners.isEmpty && $0.keyword != "protocol" }.map { type in
      let bases = type.tokens.dropFirst().prefix { $0 != "{" && $0 != "where" }.map(\.text)
      return Part(
        file: file, name: type.name[...], bases: bases, members: declarations.members(of: type).flatMap(Member.all),
        isPublicExtension: type.keyword == "extension" && type.has("public"))
    }
  }
}
