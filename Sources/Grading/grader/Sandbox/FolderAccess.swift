import Console
import Foundation
import Synchronization

/// Detects folders that a confined process cannot enter. Root needs its capabilities to enter another user's private
/// folder, and the sandbox drops them. This is only a diagnostic, and restricts nothing.
enum FolderAccess {
  /// Throws unless a confined process could reach the path, so that the failure is not blamed on a submission.
  static func require(toReach path: URL) throws {
    #if os(Linux)
      guard geteuid() == 0 else { return }
      let found = Mutex<CommandError?>(nil)
      let done = DispatchSemaphore(value: 0)
      // Capabilities belong to a thread, so the rest of the grader keeps them.
      Thread.detachNewThread {
        if Kernel.dropPrivileges() { found.withLock { $0 = accessError(onPath: path) } }
        done.signal()
      }
      done.wait()
      if let problem = found.withLock({ $0 }) { throw problem }
    #endif
  }

  /// Describes the first folder on the path that the calling thread may not enter.
  static func accessError(onPath path: URL) -> CommandError? {
    var folder = ""
    var status = stat()
    for name in path.pathComponents.dropFirst() {
      folder += "/\(name)"
      guard stat("\(folder)/.", &status) != 0, errno == EACCES else { continue }
      return .environment(
        "the sandbox cannot enter \(folder): it is private, and confined programs run without root's privileges. Run"
          + " the command as the folder's owner, move the course out of it, or allow entry with `chmod a+x`")
    }
    return nil
  }
}
