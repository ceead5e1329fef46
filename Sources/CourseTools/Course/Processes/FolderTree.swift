import Console
import Foundation

/// A folder with everything in it, which code under test has written: folders in folders without end, folders that
/// cannot be read, links. The system's own programs find their way where a path is longer than the system takes.
package struct FolderTree {
  private let root: URL

  package init(_ root: URL) { self.root = root }

  /// How much is in it, in bytes.
  package var bytes: Int {
    let kibibytes = output(of: "du", "-sk", root.path).split(whereSeparator: \.isWhitespace).first.flatMap { Int($0) }
    return (kibibytes ?? 0) << 10
  }

  /// Removes all of it.
  package func remove() throws {
    guard FileManager.default.fileExists(atPath: root.path) else { return }
    // The right to look into a folder may be missing.
    _ = output(of: "chmod", "-R", "u+rwx", root.path)
    _ = output(of: "rm", "-rf", root.path)
    guard !FileManager.default.fileExists(atPath: root.path) else {
      throw CommandError.environment("cannot remove what the code under test has written; remove \(root.path) yourself")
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
