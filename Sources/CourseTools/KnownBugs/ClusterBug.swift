import Console
import Course

/// A known bug in the real cluster's host, codec or disk. Its file names start with a module name.
package struct ClusterBug: Sendable {
  package static let folder = "Tests/Zoo/Cluster"

  package let bug: Bug
  /// The test that catches it, as in `DiskTests/durability`.
  package let test: String
  /// The contents of the edited files with the bug applied, keyed by path.
  package let texts: [String: String]

  /// Loads all cluster bugs, sorted by ID. Throws if one cannot be parsed or applied.
  package static func all(in checkout: Checkout) throws -> [ClusterBug] {
    try BugText.all(in: folder, of: checkout).map { text in try text.parsed { try ClusterBug($0, in: checkout) } }
  }

  private init(_ bug: Bug, in checkout: Checkout) throws {
    guard let test = bug.test else { throw CommandError.failed("the test: line is missing") }
    self.bug = bug
    self.test = test
    texts = try bug.edits.reduce(into: [:]) { texts, edit in
      guard let path = Layout.path(of: edit.file) else {
        throw CommandError.failed("\(edit.file) does not belong to any module")
      }
      texts[path] = try edit.applied(to: texts[path] ?? checkout.text(of: path))
    }
  }
}
