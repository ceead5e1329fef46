import Console
import Foundation

/// A directory tree that untrusted code has written. It may be arbitrarily deep, and contain unreadable folders and
/// links. System utilities are used on it because they handle paths longer than `PATH_MAX`.
package struct FolderTree {
  private let root: URL

  package init(_ root: URL) { self.root = root }

  /// The tree's disk usage, in bytes.
  package var bytes: Int {
    let kibibytes = try? Int(output(of: "du", "-sk", root.path).prefix(while: \.isNumber))
    return (kibibytes ?? 0) << 10
  }

  /// Removes the whole tree.
  package func remove() throws {
    guard FileManager.default.fileExists(atPath: root.path) else { return }
    // The code may have removed the permissions on a folder.
    _ = try output(of: "chmod", "-R", "u+rwx", root.path)
    _ = try output(of: "rm", "-rf", root.path)
    guard !FileManager.default.fileExists(atPath: root.path) else {
      throw CommandError.environment(
        "cannot remove the files that the code under test wrote; delete \(root.path) manually")
    }
  }

  /// The exit status is ignored, because `du` prints a total even if it cannot read every folder.
  private func output(of name: String, _ arguments: String...) throws -> String {
    guard let program = Toolchain.onPath(name) else {
      throw CommandError.environment("cannot find `\(name)` on the PATH")
    }
    return try ChildProcess.result(of: program, arguments).output
  }
}
