import Console
import Synchronization

/// A declaration at the top level of a Swift file or in a type, as far as it can be understood from its tokens.
///
/// Whatever is declared inside a function or a closure is part of the declaration around it.
package struct Declaration: Sendable {
  /// The attributes before the modifiers, with their arguments.
  package let attributes: ArraySlice<Token>
  /// The modifiers, followed by the keyword, such as `func`, `var`, `case` or `extension`.
  package let introducer: ArraySlice<Token>
  /// Everything after the keyword. For a type, that includes its members.
  package let tokens: ArraySlice<Token>
  /// The names of the types around it, outermost first.
  package let owners: [String]
  /// The 1-based lines from the keyword to the last token.
  package let lines: ClosedRange<Int>
  /// Whether it is in a branch of `#if false` or `#if true` that is never compiled.
  package let isDisabled: Bool

  static let typeKeywords: Set<Substring> = ["struct", "class", "enum", "actor", "protocol", "extension"]

  /// The declarations in some code, in its order. The code need not compile.
  package static func all(in code: String) -> [Declaration] { DeclarationScanner(code).declarations }

  /// Like `all`, for a file of the course that one command asks about repeatedly.
  package static func cached(in code: String) -> [Declaration] {
    if let known = cache.withLock({ $0[code] }) { return known }
    let declarations = all(in: code)
    cache.withLock { $0[code] = declarations }
    return declarations
  }

  private static let cache = Mutex<[String: [Declaration]]>([:])

  package var keyword: Substring { introducer[introducer.endIndex - 1].text }

  /// The name, including any backticks. An extension has that of its type, and an initializer has `init`.
  package var name: String {
    if ["init", "deinit", "subscript"].contains(keyword) { return String(keyword) }
    guard keyword == "extension" else { return String(tokens.first?.text ?? "") }
    let header = tokens.prefix { $0 != "{" }
    let end = header.outermostIndices.first { [":", "<", "where"].contains(header[$0].text) } ?? header.endIndex
    return header[..<end].map(\.text).joined()
  }

  /// Whether it declares, extends or renames a type.
  package var isType: Bool { Self.typeKeywords.contains(keyword) || keyword == "typealias" }

  /// Whether it declares a variable, a constant or a case.
  package var isProperty: Bool { ["var", "let", "case"].contains(keyword) }

  /// Whether it is a function, or a property with an accessor or a closure.
  package var hasBody: Bool { !isType && tokens.contains { $0 == "{" } }

  /// The name by which `lab` selects a test, such as `Votes/late`; nil unless it is a test that is compiled.
  package var testName: String? {
    let isTest = attributes.contains { $0 == "@Test" || $0 == ".Test" }
    guard isTest, keyword == "func", !isDisabled else { return nil }
    return (owners.map { $0.replacing(".", with: "/") } + [name]).joined(separator: "/")
  }

  /// Whether it has a modifier. `private(set)` does not count as `private`.
  package func has(_ modifier: String) -> Bool {
    zip(introducer, introducer.dropFirst()).contains { $0 == modifier && $1 != "(" }
  }
}

extension [Declaration] {
  /// The declarations directly in the body of a type or an extension.
  func members(of type: Declaration) -> [Declaration] {
    filter { type.tokens.indices.contains($0.introducer.startIndex) && $0.owners.count == type.owners.count + 1 }
  }

  /// The function or computed property that contains these 1-based lines.
  package func function(containing lines: ClosedRange<Int>) -> Declaration? {
    first { $0.lines.contains(lines.lowerBound) && $0.lines.contains(lines.upperBound) && $0.hasBody }
  }
}
