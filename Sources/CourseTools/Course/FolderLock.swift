import Console
import Foundation

/// An exclusive lock on a folder, shared by all of the course's tools.
///
/// Concurrent builds in one folder delete each other's files, which makes correct code fail to compile. The operating
/// system releases the lock when its process exits for any reason.
package struct FolderLock {
  private let descriptor: Int32

  /// Locks a folder; nil while another process holds it.
  package init?(_ folder: URL) throws {
    // The name differs from `.lock`, which SwiftPM uses in build folders.
    let file = folder.appending(path: ".lab-lock")
    descriptor = open(file.path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else {
      throw CommandError.environment("cannot write \(file.path): \(String(cString: strerror(errno)))")
    }
    if flock(descriptor, LOCK_EX | LOCK_NB) == 0 { return }
    let error = errno
    close(descriptor)
    guard error == EWOULDBLOCK else {
      throw CommandError.environment(
        "cannot lock \(file.path): \(String(cString: strerror(error))). Use a folder on a file system that supports"
          + " locks, such as a local disk")
    }
    return nil
  }

  package func release() { close(descriptor) }

  /// Runs `body` while holding the lock. If another process holds it, prints a message once and waits.
  package static func withLock<Result>(
    _ folder: URL, on terminal: Terminal, _ body: () throws -> Result
  ) throws -> Result {
    var lock = try FolderLock(folder)
    if lock == nil {
      terminal.printStatus("Waiting for another `lab` command that is using \(folder.path) …")
    }
    while lock == nil {
      if Interrupts.arePending { throw Interrupted() }
      usleep(100_000)
      lock = try FolderLock(folder)
    }
    defer { lock?.release() }
    return try body()
  }
}
