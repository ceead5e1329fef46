import FileDisk
import Foundation
import Synchronization

/// A real disk that tracks unsynced writes, and can simulate being full.
final class SyncTrackingDisk: Sendable {
  private let dirty = Atomic(false)
  private let full = Atomic(false)
  private let syncCount = Atomic(0)

  var hasUnsyncedWrites: Bool { dirty.load(ordering: .relaxed) }
  var syncs: Int { syncCount.load(ordering: .relaxed) }
  func fill() { full.store(true, ordering: .relaxed) }
  func freeSpace() { full.store(false, ordering: .relaxed) }

  var calls: SystemCalls {
    var calls = SystemCalls.posix
    calls.write = { [self] file, bytes, offset throws(SystemError) in
      guard !full.load(ordering: .relaxed) else { throw SystemError(ENOSPC) }
      dirty.store(true, ordering: .relaxed)
      return try SystemCalls.posix.write(file, bytes, offset)
    }
    calls.sync = { [self] file throws(SystemError) in
      try SystemCalls.posix.sync(file)
      dirty.store(false, ordering: .relaxed)
      syncCount.add(1, ordering: .relaxed)
    }
    // Disable macOS's separate device sync, so that every sync goes through `calls.sync`.
    calls.syncDevice = nil
    return calls
  }
}
