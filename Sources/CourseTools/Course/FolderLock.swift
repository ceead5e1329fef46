import Console
import Foundation

/// The exclusive use of a folder, against other processes of this course.
///
/// Two builds in one folder remove one another's files, and correct code does not compile. The system releases the lock
/// when the process that holds it ends, however it ends.
package struct FolderLock {
  private let descriptor: Int32

  /// Locks a folder; nil while another process holds it.
  package init?(_ folder: URL) throws {
    // SwiftPM has a file `.lock` of its own in a folder for builds.
    let file = folder.appending(path: ".lab-lock")
    descriptor = open(file.path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else {
      throw CommandError.environment("cannot write \(file.path): \(String(cString: strerror(errno)))")
    }
    if flock(descriptor, LOCK_EX | LOCK_NB) == 0 { return }
    close(descriptor)
    return nil
  }

  package func release() { close(descriptor) }

  /// Runs the body while this process holds the folder. If another process holds it, this one says so once, and waits.
  package static func hold<Result>(
    _ folder: URL, on terminal: Terminal, _ body: () throws -> Result
  ) throws -> Result {
    var lock = try FolderLock(folder)
    if lock == nil {
      terminal.note("Another `lab` works in \(folder.path); this one waits until that is done …")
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
