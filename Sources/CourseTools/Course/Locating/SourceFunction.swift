import Console
import Foundation

/// A function, initializer or computed property in a source file. Closures count as part of the function around them.
package struct SourceFunction: Hashable, Sendable {
  /// Who wrote a function.
  package enum Origin: String, Codable, Sendable {
    /// The student, in the lesson under test.
    case lesson
    /// The student, in an earlier lesson.
    case earlierLesson
    /// The course.
    case given
  }

  /// The absolute path of the file.
  package let path: String
  package let name: String
  /// The name with that of its type, such as `Log.store`.
  package let qualifiedName: String
  /// The 1-based line of the declaration.
  package let line: Int
  package let lastLine: Int
  private let signature: [String]
  /// The whole function without whitespace.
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
    qualifiedName = (declaration.owners.suffix(1) + [name]).joined(separator: ".")
    line = declaration.lines.lowerBound
    lastLine = body.upperBound
    text = lines[(line - 1)..<lastLine].joined(separator: "\n")
    code = Self.compact(text)
    signature = declaration.signature
  }

  package func hash(into hasher: inout Hasher) {
    hasher.combine(name)
    hasher.combine(line)
  }

  /// Returns the file's path relative to a folder, or its absolute path if it is elsewhere.
  package func path(in folder: URL) -> String { PathShortener(folder).relativePath(of: path) ?? path }

  /// Returns whether another version of the file contains this function unchanged, apart from whitespace.
  package func isUnchanged(in text: String) -> Bool { Self.compact(text).containsBytes(code) }

  /// Returns the holes in this function, given the file as it was handed out.
  package func holes(in original: String) -> [String] {
    let tokens = Declaration.cached(in: original).first { $0.hasBody && $0.signature == signature }?.tokens ?? []
    return tokens.map(\.text).joined().matches(of: /hole\("(\d+\.\d+)"/).map { String($0.1) }
  }

  private static func compact(_ text: some StringProtocol) -> String {
    String(decoding: text.utf8.filter { $0 > 0x20 }, as: UTF8.self)
  }
}

extension Declaration {
  /// The types around it, and its tokens up to the opening brace.
  fileprivate var signature: [String] { owners + tokens.prefix { $0 != "{" }.map { String($0.text) } }
}
