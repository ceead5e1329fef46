import Vocabulary

#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// The lock of a folder that a server uses. It is released when nothing refers to it any more, or when the process
/// ends.
final class FolderLock: Sendable {
  private let file: Descriptor
  private let calls: SystemCalls

  /// Locks the folder.
  ///
  /// - Throws: `DiskFailure` if another process has locked it, or if it cannot be locked.
  init(of folder: Folder, _ calls: SystemCalls) throws(DiskFailure) {
    self.calls = calls
    let (name, path) = (DiskWrite.lockFile, folder.path)
    _ = try folder.hasFile(name)
    let file = try folder.open(name, O_RDWR | O_CREAT)
    self.file = file
    let isOurs = try attempt(to: "lock", "\(path)/\(name)") { () throws(SystemError) in
      do throws(SystemError) {
        try calls.lock(file.number)
        return true
      } catch {
        guard error.code == EWOULDBLOCK else { throw error }
        return false
      }
    }
    guard isOurs else {
      throw DiskFailure("another process uses the folder \(path): give each server one of its own")
    }
  }

  // A child process that is just being made may hold a copy of the descriptor: closing it is not enough.
  deinit { calls.unlock(file.number) }
}
