import Dispatch
import FileDisk
import Foundation
import Synchronization

/// A real disk that blocks snapshot writes until `unblockSnapshotWrites` is called.
final class BlockingDisk: Sendable {
  private let blocked = Atomic(false)
  private let gate = DispatchSemaphore(value: 0)

  var isSnapshotWriteBlocked: Bool { blocked.load(ordering: .relaxed) }

  /// Unblocks this write and all later ones.
  func unblockSnapshotWrites() { gate.signal() }

  var calls: SystemCalls {
    var calls = SystemCalls.posix
    calls.open = { [self] name, folder, flags throws(SystemError) in
      // A server writes a snapshot to this file, which then replaces its journal.
      if name == "journal.prepared", flags != O_RDONLY {
        blocked.store(true, ordering: .relaxed)
        gate.wait()
        gate.signal()
      }
      return try SystemCalls.posix.open(name, folder, flags)
    }
    return calls
  }
}
