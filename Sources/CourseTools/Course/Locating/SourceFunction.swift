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

  /// Finds the function whose body has these 1-based lines. Nil if there is none, as for a property's initial value.
  init?(body: ClosedRange<Int>, among declarations: [Declaration], in lines: [Substring], at path: String) {
    guard let declaration = declarations.function(containing: body), lines[body.lowerBound - 1].contains("{") else {
      return nil
    }
    self.path = path
    name =
      declaration.tokens.first?.kind == .operatorSymbol && declaration.keyword == "func" ? "operator" : declaration.name
    line = declaration.lines.lowerBound
    lastLine = body.upperBound
    text = lines[(line - 1)..<lastLine].joined(separator: "\n")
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
      if character == "{" { depth += 1 }
      if character == "}" { depth -= 1 }
      return depth > 0
    }
    return body.firstMatch(of: /hole\("(\d+\.\d+)"/).map { String($0.1) }
  }

  private static func compact(_ text: some StringProtocol) -> String {
    String(decoding: text.utf8.filter { $0 > 0x20 }, as: UTF8.self)
  }
}
