import FileDisk
import Vocabulary

/// The file in which a group's next journal is written, until it replaces the current one.
///
/// Nothing depends on this file before the rename, so a failure to write it is not fatal. Each operation therefore uses
/// a `FileDisk` of its own: one that has failed refuses all further work.
struct PreparedJournal: Sendable {
  private let group: GroupID
  private let disk: FileDisk

  /// The number of bytes written between syncs. This bounds how long the server's own syncs are delayed.
  private static let syncInterval = 1 << 21
  /// The size of one write, which is copied from the snapshot first, and so should fit in the processor's cache.
  private static let writeSize = 1 << 17

  init(of group: GroupID, on disk: FileDisk) {
    self.group = group
    self.disk = disk.forAnotherThread
  }

  /// Performs writes and syncs them.
  func perform(_ writes: [DiskWrite]) throws(DiskFailure) {
    var disk = disk
    for write in writes { try Self.perform(write.inFiles(of: group), on: &disk) }
    try disk.sync()
  }

  /// Deletes the file, if it exists. After an error it only wastes space, because the next attempt truncates it.
  func remove() {
    var disk = disk
    try? disk.perform(DiskWrite.remove(CourseJournal.preparedFile).inFiles(of: group))
  }

  private static func perform(_ write: DiskWrite, on disk: inout FileDisk) throws(DiskFailure) {
    guard case .bytes(let bytes, let file, let offset) = write else { return try disk.perform(write) }
    for start in stride(from: 0, to: bytes.count, by: writeSize) {
      // A full disk would stop the server at its next write to the log. A snapshot may use most of the reserve,
      // because that is how the space of deleted keys is freed.
      let needed = bytes.count - start + min(offset + bytes.count, (disk.space?.reserve ?? 0) / 4)
      if let free = disk.space?.free, free < needed {
        throw DiskFailure("it needs \(needed) free bytes in \(disk.folder), but there are only \(free)")
      }
      let part = Array(bytes[start..<min(start + writeSize, bytes.count)])
      try disk.perform(.bytes(part, of: file, at: offset + start))
      if (start + part.count).isMultiple(of: syncInterval) { try disk.sync() }
    }
  }
}
