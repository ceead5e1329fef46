import FileDisk
import Foundation
import SimulatedSystem
import Synchronization
import TestTraits
import Testing
import Vocabulary

/// Simulates a system such as macOS, where `fsync` leaves data in the device's cache and a separate call flushes it.
@Suite("Platforms with a separate device sync", .deadline)
struct DeviceSyncTests {
  /// Syncs while the device sync fails with `code`. Returns the resulting failure, and whether `fsync` was called.
  private func sync(failingWith code: Int32) throws -> (failure: DiskFailure?, calledFsync: Bool) {
    let system = SimulatedSystem()
    let isFailing = Atomic(false)
    var calls = system.calls
    calls.syncDevice = { descriptor throws(SystemError) in
      if isFailing.load(ordering: .relaxed) { throw SystemError(code) }
      try system.calls.sync(descriptor)
    }
    var disk = try FileDisk(folder: "server", calls: calls)
    try disk.perform(.bytes([1], of: "journal", at: 0))
    isFailing.store(true, ordering: .relaxed)
    let callsBefore = system.callsMade.count
    do throws(DiskFailure) {
      try disk.sync()
      return (nil, system.callsMade.count > callsBefore)
    } catch {
      return (error, system.callsMade.count > callsBefore)
    }
  }

  @Test(
    "a sync falls back to fsync if the file system does not support device syncs", arguments: [ENOTSUP, EINVAL, ENOTTY])
  func unsupported(code: Int32) throws {
    let (failure, calledFsync) = try sync(failingWith: code)
    #expect(failure == nil && calledFsync)
  }

  @Test("any other device sync error fails the sync", arguments: [EIO, ENOSPC, EDQUOT, EROFS, EBADF, ENXIO])
  func failed(code: Int32) throws {
    let (failure, calledFsync) = try sync(failingWith: code)
    #expect(failure?.description.contains("\(SystemError(code))") == true && !calledFsync)
  }
}
