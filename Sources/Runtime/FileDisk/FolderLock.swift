import Foundation
import Vocabulary

/// An exclusive lock on a data folder. It is released when it is deallocated or the process exits.
final class FolderLock: Sendable {
  private let file: Descriptor
  private let calls: SystemCalls

  /// Locks the folder.
  ///
  /// - Throws: `DiskFailure` if another process has the lock or locking fails.
  init(of folder: Folder, _ calls: SystemCalls) throws(DiskFailure) {
    self.calls = calls
    let name = DiskWrite.lockFile
    let path = folder.path
    _ = try folder.hasFile(name)
    let file = try folder.open(name, O_RDWR | O_CREAT)
    self.file = file
    let isAcquired = try attempt(to: "lock", "\(path)/\(name)") { () throws(SystemError) in
      do throws(SystemError) {
        try calls.lock(file.number)
        return true
      } catch {
        guard error.code == EWOULDBLOCK else { throw error }
        return false
      }
    }
    guard isAcquired else {
      throw DiskFailure("another process is using the folder \(path): give each server its own folder")
    }
  }

  // Unlock explicitly, because a newly forked child may still have a copy of the descriptor.
  deinit { calls.unlock(file.number) }
}
