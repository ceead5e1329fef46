import Console

/// A known bug: a few edits of the solution that the suite must catch.
///
///     E01: Timer reset on a refused RequestVote
///     property: Liveness
///     file: ElectingServer.swift
///     ---- find
///     …text that occurs once in the file…
///     ---- replace
///     …other text…
package struct Bug: Equatable, Sendable {
  /// One replacement.
  package struct Edit: Equatable, Sendable {
    /// The file, in the lesson's sources.
    package let file: String
    package let find: String
    package let replacement: String
  }

  package let id: String
  package let name: String
  /// The rules that it breaks: the suite must name one of them.
  package let properties: [String]
  package var why: String?
  /// The reason why no server shows it in its lesson, if so: only a test of the part can tell it from correct code.
  package var inside: String?
  /// The reason why it cannot be told from correct code, if so.
  package var equivalence: String?
  /// The test that catches it, where tests name no rules: in the real cluster.
  package var test: String?
  package let edits: [Edit]

  /// Whether this is the rule that it breaks first of all. What stands in brackets is a remark.
  package func breaks(_ property: String) -> Bool { Self.bare(properties[0]) == Self.bare(property) }

  /// Whether a failure under one of these names is this bug.
  package func isNamed(by names: [String]) -> Bool {
    let wanted = Set(properties.map(Self.bare))
    return names.contains { wanted.contains(Self.bare($0)) }
  }

  private static func bare(_ name: String) -> String {
    name.split(separator: "(", omittingEmptySubsequences: false)[0].trimmed.lowercased()
  }
}

extension Bug.Edit {
  /// The text with this edit made; a problem if there is not exactly one place for it.
  package func applied(to text: String) throws -> String {
    let places = text.byteRanges(of: find)
    guard places.count == 1 else {
      let line = find.lines.first.map { $0.trimmed } ?? ""
      throw CommandError.failed("\"\(line)\" … occurs \(counted(places.count, "time")) in \(file); it must occur once")
    }
    return text.replacingCharacters(at: places[0], with: replacement)
  }
}

extension String {
  fileprivate func replacingCharacters(at range: Range<Index>, with text: String) -> String {
    String(self[..<range.lowerBound]) + text + String(self[range.upperBound...])
  }
}
