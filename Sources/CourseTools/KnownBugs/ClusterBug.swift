import Console
import Course

/// A known bug of the real cluster: of its host, its codec or its disk. Its files are named by their modules.
package struct ClusterBug: Sendable {
  package static let folder = "Tests/Zoo/Cluster"

  package let bug: Bug
  /// The test that catches it, as in `DiskTests/durability`.
  package let test: String
  /// The files that it changes, with their text when it has, by their path in the package.
  package let texts: [String: String]

  /// All of them, in the order of their names; a problem if one cannot be read or does not fit the sources.
  package static func all(in checkout: Checkout) throws -> [ClusterBug] {
    try checkout.files(in: folder, endingIn: ".bug").map { file in
      do {
        return try ClusterBug(try Bug(parsing: try checkout.text(of: "\(folder)/\(file)")), in: checkout)
      } catch let problem as CommandError {
        throw CommandError(kind: problem.kind, message: "\(folder)/\(file): \(problem.message)")
      }
    }
  }

  private init(_ bug: Bug, in checkout: Checkout) throws {
    guard let test = bug.test else { throw CommandError.failed("there is no test: that is to catch it") }
    (self.bug, self.test) = (bug, test)
    texts = try bug.edits.reduce(into: [:]) { texts, edit in
      guard let path = Layout.path(of: edit.file) else { throw CommandError.failed("\(edit.file) is in no module") }
      texts[path] = try edit.applied(to: texts[path] ?? checkout.text(of: path))
    }
  }
}
