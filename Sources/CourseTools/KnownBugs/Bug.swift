import Console
import Course

/// A known bug: a few edits of the solution that the suite must catch.
///
///     E01: Timer reset on a refused RequestVote
///     property: Liveness
///     category: progress
///     file: ElectingServer.swift
///     ---- find
///     …code that occurs once in the file…
///     ---- replace
///     …other code…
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
  /// The rules that the bug violates. The suite must report one of them.
  package let properties: [String]
  /// The worst consequence of the bug, if the file states it. The suite must report that category.
  package var category: Failure.Category?
  package var explanation: String?
  /// If only a component test can detect the bug, the reason why it does not affect a server's behavior in this lesson.
  package var componentOnlyReason: String?
  /// If the edit is equivalent to correct code, the reason why.
  package var equivalence: String?
  /// The test that catches the bug. Only bugs in the real cluster have one, because its tests do not report rules.
  package var test: String?
  package let edits: [Edit]

  /// Whether this is the bug's primary rule. Text in parentheses is ignored.
  package func breaks(_ property: String) -> Bool { Self.normalized(properties[0]) == Self.normalized(property) }

  /// Whether any of these rule names is one of the bug's rules.
  package func isNamed(by names: [String]) -> Bool {
    let wanted = Set(properties.map(Self.normalized))
    return names.contains { wanted.contains(Self.normalized($0)) }
  }

  private static func normalized(_ name: String) -> String {
    name.split(separator: "(", omittingEmptySubsequences: false)[0].trimmed.lowercased()
  }
}

extension Bug.Edit {
  /// Applies the edit. Throws unless `find` occurs exactly once, apart from comments.
  package func applied(to text: String) throws -> String { try AppliedEdit(self, in: text).text }
}
