import Console
import Foundation

/// A small tmpfs for each server of a trial, so that its disk can be filled.
struct TrialDisks {
  private let folders: [URL]

  /// Mounts a file system on each server's data folder.
  init(for count: Int, in folder: URL) throws {
    folders = (1...count).map { folder.appending(path: "S\($0)") }
    for folder in folders {
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
      try Self.run("mount", "-t", "tmpfs", "-o", "size=128m", "tmpfs", folder.path)
    }
  }

  /// Fills the disk of the server at this position.
  func fill(_ position: Int) throws {
    let url = Self.fillerFile(in: folders[position])
    try Data().write(to: url)
    let file = try FileHandle(forWritingTo: url)
    let mebibyte = Data(count: 1 << 20)
    while (try? file.write(contentsOf: mebibyte)) != nil {}
    try file.close()
  }

  func freeSpace() {
    for folder in folders { try? FileManager.default.removeItem(at: Self.fillerFile(in: folder)) }
  }

  func unmount() throws {
    for folder in folders { try Self.run("umount", "--lazy", folder.path) }
  }

  /// The file that takes up a disk's free space.
  private static func fillerFile(in folder: URL) -> URL { folder.appending(path: "ballast") }

  private static func run(_ arguments: String...) throws {
    let process = try Process.run(URL(filePath: "/usr/bin/env"), arguments: arguments)
    process.waitUntilExit()
    guard process.terminationStatus == 0 else {
      throw CommandError.environment(
        "\(arguments[0]) failed; on Linux, prefix the command with `unshare --map-root-user --mount`")
    }
  }
}
