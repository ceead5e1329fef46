import Console

/// The textual interface that the compiler writes for a module with library evolution.
struct ModuleInterface {
  /// The declarations, without the header and the plain imports, which do not affect the module's symbols.
  private let lines: [Substring]

  init(_ text: String) { lines = text.lines.filter { !$0.hasPrefix("//") && !$0.hasPrefix("import ") } }

  /// Whether code that was compiled against another interface would be the same with this one. That is the case if this
  /// one only adds functions and properties whose names occur in neither the other interface nor that code.
  func canReplace(_ other: ModuleInterface, for clientCode: @autoclosure () throws -> String) rethrows -> Bool {
    if lines == other.lines { return true }
    let known = Set(other.lines)
    let code = try other.lines.joined(separator: "\n") + clientCode()
    let member = /( *)(?:public|package) (?:static |mutating )*(?:func|var|let) (\w+)/
    var rest = lines[...]
    var kept = [Substring]()
    while let line = rest.popFirst() {
      if !known.contains(line), let added = line.prefixMatch(of: member), !code.containsBytes(String(added.2)) {
        // Skip the added member, with its accessors if it has any.
        let closingBrace = added.1 + "}"
        if line.hasSuffix("{") { rest = rest.drop { $0 != closingBrace }.dropFirst() }
      } else if line == "}", kept.last?.wholeMatch(of: /extension [\w.]+ \{/) != nil {
        // The extension contained only added members.
        kept.removeLast()
      } else {
        kept.append(line)
      }
    }
    return kept == other.lines
  }
}
