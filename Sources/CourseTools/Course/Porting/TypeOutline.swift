/// The conformances and instance members of a type, collected from all of its declarations in a module.
struct TypeOutline {
  /// A top-level type, extension or type alias.
  private struct Declaration {
    let file: String
    let name: Substring
    /// The protocols that it lists, or the type that it is an alias for.
    let bases: [Substring]
    var members: [Member] = []
    var isPublicExtension = false
  }

  private var declarations: [Declaration] = []

  /// Finds a type in files that are keyed by name. It follows type aliases, and the module's own protocols.
  init(of name: String, in files: [String: String]) {
    var others = files.sorted { $0.key < $1.key }.flatMap(Self.declarations)
    while let index = others.firstIndex(where: { $0.name == name || lists($0.name) }) {
      declarations.append(others.remove(at: index))
    }
  }

  var exists: Bool { !declarations.isEmpty }

  /// Whether one of the type's declarations lists a protocol.
  func lists(_ name: some StringProtocol) -> Bool { declarations.contains { $0.bases.contains { $0 == name } } }

  /// The instance members with a signature.
  func members(_ signature: String) -> [(member: Member, file: String, isPublic: Bool)] {
    declarations.flatMap { declaration in
      declaration.members.filter { $0.signature == signature }.compactMap { member in
        let modifiers = member.introducer.map(\.text)
        let isPublic = modifiers.contains("public") || declaration.isPublicExtension && !modifiers.contains("private")
        return modifiers.contains("static") ? nil : (member, declaration.file, isPublic)
      }
    }
  }

  private static func declarations(in file: String, _ code: String) -> [Declaration] {
    let tokens = Tokenizer.tokens(of: code)[...]
    return tokens.outermostIndices.dropLast().compactMap { start in
      let (keyword, name, rest) = (tokens[start].text, tokens[start + 1].text, tokens[(start + 2)...])
      if keyword == "typealias" { return Declaration(file: file, name: name, bases: rest.prefix(2).map(\.text)) }
      guard ["struct", "class", "enum", "extension"].contains(keyword), rest.first?.text.first != "." else {
        return nil
      }
      var body = rest.drop { $0 != "{" }.dropFirst()
      return Declaration(
        file: file, name: name, bases: rest.prefix { $0 != "{" && $0 != "where" }.map(\.text),
        members: Member.all(in: body.takeEnclosed(by: "{", "}")),
        isPublicExtension: keyword == "extension" && tokens[..<start].last?.text == "public")
    }
  }
}
