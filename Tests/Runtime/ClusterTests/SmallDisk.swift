import Foundation
import Synchronization

@testable import FileDisk

/// A real disk that reports the free space that a test chooses, and can fail the writes of snapshots.
final class SmallDisk: Sendable {
  /// The system call that fails for a snapshot's file.
  enum Fault: CaseIterable { case open, write, sync }

  static let capacity = 1 << 30

  private struct State {
    var freeBytes = SmallDisk.capacity
    var snapshotFault: Fault?
    var snapshotFiles: Set<Int32> = []
    var attempts = 0
  }

  private let state = Mutex(State())

  var freeBytes: Int {
    get { state.withLock { $0.freeBytes } }
    set { state.withLock { $0.freeBytes = newValue } }
  }

  var snapshotFault: Fault? {
    get { state.withLock { $0.snapshotFault } }
    set { state.withLock { $0.snapshotFault = newValue } }
  }

  /// The number of system calls that `snapshotFault` has made fail.
  var failedAttempts: Int { state.withLock { $0.attempts } }

  var calls: SystemCalls {
    var calls = SystemCalls.posix
    calls.space = { [self] _ in DiskSpace(capacity: Self.capacity, free: freeBytes) }
    calls.open = { [self] name, folder, flags throws(SystemError) in
      let isSnapshot = name.hasSuffix(".prepared") && flags != O_RDONLY
      if isSnapshot { try fail(if: .open) }
      let file = try SystemCalls.posix.open(name, folder, flags)
      // Descriptors are reused.
      state.withLock { state in
        if isSnapshot { state.snapshotFiles.insert(file) } else { state.snapshotFiles.remove(file) }
      }
      return file
    }
    calls.write = { [self] file, bytes, offset throws(SystemError) in
      if isSnapshot(file) { try fail(if: .write) }
      return try SystemCalls.posix.write(file, bytes, offset)
    }
    calls.sync = { [self] file throws(SystemError) in
      if isSnapshot(file) { try fail(if: .sync) }
      try SystemCalls.posix.sync(file)
    }
    calls.syncDevice = nil
    return calls
  }

  private func isSnapshot(_ file: Int32) -> Bool { state.withLock { $0.snapshotFiles.contains(file) } }

  private func fail(if call: Fault) throws(SystemError) {
    guard snapshotFault == call else { return }
    state.withLock { $0.attempts += 1 }
    throw SystemError(call == .sync ? EIO : ENOSPC)
  }
}
