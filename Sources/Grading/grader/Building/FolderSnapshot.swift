import Console
import Foundation

/// The files in a folder, with their change times. Two snapshots are equal if nothing changed between them.
struct FolderSnapshot: Equatable {
  fileprivate struct Stamp: Equatable {
    let inode: UInt64
    let size: Int64
    /// The file's `ctime`, which a program cannot set.
    let seconds: Int
    let nanoseconds: Int
  }

  fileprivate var stamps: [String: Stamp] = [:]

  init(of folders: [URL]) {
    for folder in folders {
      for name in FileManager.default.enumerator(atPath: folder.path)?.compactMap({ $0 as? String }) ?? [] {
        // The compiler adds to its cache when a submission imports a system module.
        guard !name.containsBytes("/ModuleCache/") else { continue }
        let path = folder.appending(path: name).path
        var status = stat()
        guard lstat(path, &status) == 0, status.st_mode & S_IFMT != S_IFDIR else { continue }
        stamps[path] = Stamp(status)
      }
    }
  }
}

extension FolderSnapshot.Stamp {
  fileprivate init(_ status: stat) {
    inode = UInt64(status.st_ino)
    size = Int64(status.st_size)
    #if canImport(Darwin)
      seconds = status.st_ctimespec.tv_sec
      nanoseconds = status.st_ctimespec.tv_nsec
    #else
      seconds = status.st_ctim.tv_sec
      nanoseconds = status.st_ctim.tv_nsec
    #endif
  }
}
