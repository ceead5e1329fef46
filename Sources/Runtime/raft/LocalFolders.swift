import Cluster
import Console
import Foundation

/// The root folder of a local cluster. Its data folders, `S1`, `S2` and so on, determine which servers to start.
struct LocalFolders {
  static let maxServers = 9

  private let root: URL
  /// The servers that have a data folder or are recorded in one.
  private let known: Set<Int>
  /// Whether the cluster has stored anything. If so, a new server must join it instead of bootstrapping a cluster.
  let hasData: Bool

  init(in root: URL) {
    self.root = root
    var known = Set<Int>()
    var hasData = false
    for number in 1...Self.maxServers {
      let folder = root.appending(path: "S\(number)")
      guard let names = try? FileManager.default.contentsOfDirectory(atPath: folder.path) else { continue }
      func bytes(_ name: String) -> [UInt8] { Array((try? Data(contentsOf: folder.appending(path: name))) ?? Data()) }
      let summary = FolderSummary(owner: bytes("owner"), others: bytes("others"))
      known.formUnion([number] + (summary?.knownServers.map(\.number) ?? []))
      hasData = hasData || (summary?.hasLog ?? names.contains { $0 == "journal" || $0 == "shared" })
    }
    self.known = known.filter { $0 <= Self.maxServers }
    self.hasData = hasData
  }

  /// The number of servers. It can grow but not shrink, because fewer servers might not form a majority.
  func count(_ requested: Int?) throws -> Int {
    guard let requested, let existing = known.max(), requested < existing else { return requested ?? known.max() ?? 3 }
    throw CommandError.usage(
      "\(root.path) contains the data of \(existing) servers, and fewer servers might not form a majority: "
        + "omit --servers or use another folder")
  }

  /// Whether a known server's data folder is missing. Such a server cannot return with the same ID.
  func isLost(_ number: Int) -> Bool {
    hasData && known.contains(number)
      && !FileManager.default.fileExists(atPath: root.appending(path: "S\(number)").path)
  }

  func isNew(_ number: Int) -> Bool { hasData && !known.contains(number) }

  // The file `S4.joining` exists until S4 has been added to all groups, so that an interrupted join is resumed.

  private func marker(_ number: Int) -> URL { root.appending(path: "S\(number).joining") }

  func isJoining(_ number: Int) -> Bool { FileManager.default.fileExists(atPath: marker(number).path) }

  func setJoining(_ isJoining: Bool, _ number: Int) throws {
    do {
      try isJoining ? Data().write(to: marker(number)) : FileManager.default.removeItem(at: marker(number))
    } catch {
      throw CommandError.environment("cannot change \(marker(number).path): \(error.localizedDescription)")
    }
  }
}
