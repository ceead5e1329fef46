import Console
import Foundation

/// A directory tree that untrusted code has written. It may be arbitrarily deep, and contain unreadable folders and
/// links. System utilities are used on it because they handle paths longer than `PATH_MAX`.
package struct FolderTree {
  private let root: URL

  package init(_ root: URL) { self.root = root }

  /// The tree's disk usage, in bytes.
  package var bytes: Int {
    let kibibytes = output(of: "du", "-sk", root.path).split(whereSeparator: \.isWhitespace).first.flatMap { Int($0) }
    return (kibibytes ?? 0) << 10
  }

  /// Removes the whole tree.
  package func remove() throws {
    guard FileManager.default.fileExists(atPath: root.path) else { return }
    // The code may have removed the permissions on a folder.
    _ = output(of: "chmod", "-R", "u+rwx", root.path)
    _ = output(of: "rm", "-rf", root.path)
    guard !FileManager.default.fileExists(atPath: root.path) else {
      throw CommandError.environment(
        "cannot remove the files that the code under test wrote; delete \(root.path) manually")
    }
  }

  private func output(of program: String, _ arguments: String...) -> String {
    let process = Process()
    let pipe = Pipe()
    process.executableURL = Toolchain.onPath(program)
    process.arguments = arguments
    (process.standardOutput, process.standardError) = (pipe, FileHandle.nullDevice)
    guard (try? process.run()) != nil, let data = try? pipe.fileHandleForReading.readToEnd() else { return "" }
    process.waitUntilExit()
    return String(decoding: data, as: UTF8.self)
  }
}
