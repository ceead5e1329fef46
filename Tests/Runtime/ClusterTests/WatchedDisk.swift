import FileDisk
import Foundation
import Synchronization

/// A real disk that tracks unsynced writes, and can simulate being full.
final class WatchedDisk: Sendable {
  private let dirty = Atomic(false)
  private let full = Atomic(false)
  private let count = Atomic(0)

  var isDirty: Bool { dirty.load(ordering: .relaxed) }
  var syncs: Int { count.load(ordering: .relaxed) }
  func fill() { full.store(true, ordering: .relaxed) }
  func makeRoom() { full.store(false, ordering: .relaxed) }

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
      count.add(1, ordering: .relaxed)
    }
    // Elsewhere `sync` is all there is.
    calls.syncDevice = nil
    return calls
  }
}
