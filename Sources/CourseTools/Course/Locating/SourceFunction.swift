import Console
import Foundation

/// A function, initializer or computed property in a source file. Closures count as part of the function around them.
package struct SourceFunction: Hashable, Sendable {
  /// The absolute path of the file.
  package let path: String
  package let name: String
  /// The 1-based line of the declaration.
  package let line: Int
  package let lastLine: Int
  /// The declaration up to the opening brace, and the whole function, both without whitespace.
  private let header: String
  private let code: String
  /// The function as it is written.
  package let text: String

  /// Finds the declaration of the function whose body has these 1-based lines. Nil if there is none, as for the initial
  /// value of a property.
  package init?(body: ClosedRange<Int>, in lines: [Substring], at path: String) {
    guard lines.indices.contains(body.upperBound - 1), body.lowerBound > 0 else { return nil }
    // The lines before a setter may declare the getter's local variables.
    let opening = lines[body.lowerBound - 1]
    let isSetter = ["set ", "set(", "didSet", "willSet"].contains(where: opening.trimmed.hasPrefix)
    let candidates = lines.indices[..<body.lowerBound].reversed().lazy
      .filter { !isSetter || lines[$0].indentation.count <= opening.indentation.count }
    guard
      let (index, name) = candidates.compactMap({ index in Self.name(declaredIn: lines[index]).map { (index, $0) } })
        .first,
      opening.contains("{")
    else { return nil }
    (self.path, self.name, line, lastLine) = (path, name, index + 1, body.upperBound)
    text = lines[index..<body.upperBound].joined(separator: "\n")
    code = Self.compact(text)
    header = String(code.prefix { $0 != "{" }) + "{"
  }

  package func hash(into hasher: inout Hasher) {
    hasher.combine(name)
    hasher.combine(line)
  }

  /// Returns the file's path relative to a folder, or its absolute path if it is elsewhere.
  package func path(in folder: URL) -> String { PathShortener(folder).relativePath(of: path) ?? path }

  /// Returns whether another version of the file contains this function unchanged, apart from whitespace.
  package func isUnchanged(in text: String) -> Bool { Self.compact(text).containsBytes(code) }

  /// Returns whether the body appears to call another function, judging by its name.
  func calls(_ other: SourceFunction) -> Bool { String(code.dropFirst(header.count)).containsBytes(other.name + "(") }

  /// Returns the first hole in this function, given the file as it was handed out.
  package func hole(in original: String) -> String? {
    let text = Self.compact(original)
    guard let start = text.byteRanges(of: header).first?.upperBound else { return nil }
    var depth = 1
    let body = text[start...].prefix { character in
      depth += character == "{" ? 1 : character == "}" ? -1 : 0
      return depth > 0
    }
    return body.firstMatch(of: /hole\("(\d+\.\d+)"/).map { String($0.1) }
  }

  private static func compact(_ text: some StringProtocol) -> String {
    String(decoding: text.utf8.filter { $0 > 0x20 }, as: UTF8.self)
  }

  private static let keywords: Set<Substring> = ["func", "var", "let", "init", "subscript"]

  private static func name(declaredIn line: Substring) -> String? {
    guard !line.trimmed.hasPrefix("//") else { return nil }
    let words = line.prefix { $0 != "(" && $0 != ":" }.split { !$0.isLetter && !$0.isNumber && $0 != "_" }
    guard let index = words.firstIndex(where: { keywords.contains($0) }) else { return nil }
    if words[index] == "init" || words[index] == "subscript" { return String(words[index]) }
    return words.dropFirst(index + 1).first.map(String.init) ?? "operator"
  }
}
