import Course
import Digest
import Foundation

/// A file that records from which inputs the contents of a folder were built.
package struct BuildStamp: Sendable {
  private let folder: Folder
  /// A digest of the inputs. It is also an input of anything that is built from this folder.
  let digest: String

  private var file: URL { folder.url("built-from.txt") }

  package init(in folder: Folder, from inputs: [String]) {
    self.folder = folder
    digest = SHA256.hexadecimal(of: Array(inputs.joined(separator: "\0").utf8))
  }

  var isCurrent: Bool { FileManager.default.contents(atPath: file.path) == Data(digest.utf8) }

  /// Empties the folder and calls `build`, unless it has already succeeded with these inputs.
  package func update(_ build: () throws -> Void) throws {
    guard !isCurrent else { return }
    try? FileManager.default.removeItem(at: file)
    try folder.recreate()
    try build()
    try Data(digest.utf8).write(to: file)
  }
}

extension Folder {
  /// Creates the folder, and removes anything that was in it.
  package func recreate() throws {
    if exists("") { try FileManager.default.removeItem(at: root) }
    try create()
  }
}
