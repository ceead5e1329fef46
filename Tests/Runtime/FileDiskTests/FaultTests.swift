import FileDisk
import Foundation
import SimulatedSystem
import Simulator
import Synchronization
import TestTraits
import Testing
import Vocabulary

/// A disk on a system of which each single call fails in each way in which it may.
@Suite("System call failures", .deadline)
struct FaultTests {
  private enum Step { case change(DiskWrite), sync, read }

  /// A run with everything in it that a server does, and some things that none does yet.
  private static let script: [Step] =
    [
      .change(.bytes(Array(1...12), of: "journal", at: 0)), .sync,
      .change(.bytes([20, 21], of: "journal", at: 12)), .change(.bytes([22], of: "journal", at: 14)), .sync, .read,
      .change(.cut("journal", to: 3)), .change(.rename("journal", to: "journal")), .sync,
      .change(.bytes(Array(30...40), of: "new", at: 0)), .sync, .change(.rename("new", to: "journal")), .sync,
      .change(.bytes([41], of: "new", at: 0)), .change(.rename("new", to: "other")),
      .change(.bytes([42], of: "new", at: 0)), .sync,
      .change(.bytes([43, 44], of: "other", at: 0)), .change(.rename("new", to: "other")),
      .change(.bytes([45], of: "journal", at: 11)), .sync,
      .change(.bytes([46], of: "other", at: 1)), .change(.remove("other")), .change(.bytes([47], of: "other", at: 0)),
    ]
    + (0..<FileDisk.maxOpenFiles + 2).map { .change(.bytes([UInt8($0)], of: "snapshot-\($0)", at: 0)) }
    + [.change(.bytes([48], of: "snapshot-0", at: 1)), .sync, .change(.cut("snapshot-1", to: 0)), .sync, .read]

  /// What a run has come to.
  private struct Outcome {
    /// What the last sync has promised.
    var promised: [String: [UInt8]] = [:]
    /// What each file that was changed since has been, or nil where it was not there.
    var versions: [String: Set<[UInt8]?>] = [:]
    var failure: DiskFailure?

    /// Whether a disk that is found after a crash keeps what was promised.
    func allows(_ found: [String: [UInt8]]) -> Bool {
      Set(found.keys).union(promised.keys).union(versions.keys).allSatisfy { name in
        versions[name]?.contains(found[name]) ?? (found[name] == promised[name])
      }
    }
  }

  /// Plays the script to its end, or to a change or a sync that fails.
  private func play(on system: SimulatedSystem) -> Outcome {
    var outcome = Outcome()
    do throws(DiskFailure) {
      var disk = try FileDisk(folder: "server", calls: system.calls)
      do throws(DiskFailure) {
        try play(on: &disk, &outcome)
      } catch {
        outcome.failure = error
        #expect(throws: error) { try disk.sync() }
        #expect(throws: error) { try disk.perform(.remove("journal")) }
        #expect(throws: error) { try disk.files() }
      }
    } catch {
      outcome.failure = error
    }
    return outcome
  }

  private func play(on disk: inout FileDisk, _ outcome: inout Outcome) throws(DiskFailure) {
    var model = MemoryDisk()
    for step in Self.script {
      switch step {
      case .change(let change):
        for name in change.names { outcome.versions[name, default: []].insert(model.files()[name]) }
        try model.perform(change)
        for name in change.names { outcome.versions[name]?.insert(model.files()[name]) }
        try disk.perform(change)
      case .sync:
        try disk.sync()
        (outcome.promised, outcome.versions) = (model.files(), [:])
      case .read:
        // A failure to read leaves the changes as they were: the next attempt may succeed.
        let found: [String: [UInt8]]
        do throws(DiskFailure) {
          found = try disk.files()
        } catch {
          outcome.failure = error
          found = try disk.files()
        }
        #expect(found == model.files())
      }
    }
  }

  /// What a new process finds. It relies on it, so that a crash must leave it as it was found.
  private func filesFound(on system: SimulatedSystem) throws -> [String: [UInt8]] {
    let found = try FileDisk(folder: "server", calls: system.calls).files()
    system.crash()
    let left = try FileDisk(folder: "server", calls: system.calls).files()
    #expect(found == left, "Expected the data that was read at startup to survive a crash.")
    return found
  }

  /// How each call may fail, by the manual pages.
  private static let codes: [String: [Int32]] = [
    "mkdir": [EACCES, EIO, ENOSPC, EROFS, EDQUOT],
    "open": [EACCES, EIO, EMFILE, ENFILE, ENOMEM, ENOSPC, EROFS],
    "stat": [EACCES, EIO, ELOOP, ENOMEM], "opendir": [EACCES, EIO, EMFILE, ENOMEM], "readdir": [EIO],
    "read": [EIO], "write": [EIO, ENOSPC, EDQUOT, EFBIG], "size": [EIO], "truncate": [EIO, EFBIG, EROFS],
    "sync": [EIO, ENOSPC, EDQUOT, EROFS], "rename": [EACCES, EIO, ENOSPC, EROFS], "unlink": [EACCES, EIO, EROFS],
    "flock": [ENOLCK, EIO],
  ]

  @Test("without faults, all data is durable and few files are open at once")
  func noFault() throws {
    let system = SimulatedSystem()
    let outcome = play(on: system)
    #expect(outcome.failure == nil && outcome.promised.count == FileDisk.maxOpenFiles + 4)
    #expect(system.peakOpen < FileDisk.maxOpenFiles + 4)
    #expect(Set(system.callsMade) == Set(Self.codes.keys), "Expected the script to use every system call.")
    system.crash()
    #expect(try filesFound(on: system) == outcome.promised)
  }

  @Test("every failed system call is reported, and synced data survives the failure")
  func failures() throws {
    let reference = SimulatedSystem()
    _ = play(on: reference)
    for (number, name) in reference.callsMade.enumerated() {
      for code in Self.codes[name, default: []].prefix(TestSize.choose(quick: 1, full: .max)) {
        let fault = SimulatedSystem.Fault.call(number + 1, code: code)
        let what: Comment = "\(name), call \(number + 1): \(SystemError(code))"
        let (crashed, killed) = (SimulatedSystem(fault), SimulatedSystem(fault))
        let outcome = play(on: crashed)
        #expect(outcome.failure?.description.contains("\(SystemError(code))") == true, what)
        crashed.crash()
        #expect(outcome.allows(try filesFound(on: crashed)), what)
        _ = play(on: killed)
        killed.kill()
        _ = try filesFound(on: killed)
      }
    }
  }

  @Test("a write-back failure at any point is reported by the next sync")
  func writeBack() throws {
    let reference = SimulatedSystem()
    _ = play(on: reference)
    var failures = 0
    for number in reference.callsMade.indices {
      let system = SimulatedSystem(.writeBack(before: number + 1))
      let outcome = play(on: system)
      if outcome.failure != nil { failures += 1 }
      system.crash()
      #expect(outcome.allows(try filesFound(on: system)), "before call \(number + 1), \(reference.callsMade[number])")
    }
    #expect(failures > 20, "Expected more write-back failures to affect unsynced data.")
  }

  @Test("a system call that is interrupted by a signal is retried")
  func interruptions() throws {
    let reference = SimulatedSystem()
    let expected = play(on: reference).promised
    for number in reference.callsMade.indices {
      let system = SimulatedSystem(.call(number + 1, code: EINTR))
      let outcome = play(on: system)
      #expect(outcome.failure == nil && outcome.promised == expected, "\(reference.callsMade[number])")
      system.crash()
      #expect(try filesFound(on: system) == expected, "\(reference.callsMade[number])")
    }
  }

  @Test("a folder that a killed process created but did not sync is synced by the next process")
  func parent() throws {
    let system = SimulatedSystem()
    try system.calls.makeFolder("server")
    do {
      var disk = try FileDisk(folder: "server", calls: system.calls)
      try disk.perform(.bytes([1], of: "journal", at: 0))
      try disk.sync()
    }
    system.crash()
    #expect(try filesFound(on: system) == ["journal": [1]])
  }

  @Test("a partially readable file is not mistaken for a shorter file")
  func shortFile() throws {
    let system = SimulatedSystem()
    var disk = try FileDisk(folder: "server", calls: system.calls)
    try disk.perform(.bytes(Array(1...12), of: "journal", at: 0))
    try disk.sync()
    system.kill()
    var calls = system.calls
    calls.read = { number, count, offset throws(SystemError) in
      offset < 10 ? try system.calls.read(number, count, offset) : []
    }
    let other = try FileDisk(folder: "server", calls: calls)
    let failure = #expect(throws: DiskFailure.self) { try other.files() }
    #expect(failure?.description.contains("its size is 12 bytes, but only 10 could be read") == true)
  }
}

/// A system whose `fsync` leaves the bytes in the device's own memory, as on macOS.
@Suite("Platforms with a separate device sync", .deadline)
struct DeviceSyncTests {
  /// How a sync ends when that call fails with this error, and whether the other call was made then.
  private func sync(failingWith code: Int32) throws -> (failure: DiskFailure?, isSynced: Bool) {
    let system = SimulatedSystem()
    let isFailing = Atomic(false)
    var calls = system.calls
    calls.syncDevice = { number throws(SystemError) in
      if isFailing.load(ordering: .relaxed) { throw SystemError(code) }
      try system.calls.sync(number)
    }
    var disk = try FileDisk(folder: "server", calls: calls)
    try disk.perform(.bytes([1], of: "journal", at: 0))
    isFailing.store(true, ordering: .relaxed)
    let before = system.callsMade.count
    do throws(DiskFailure) {
      try disk.sync()
      return (nil, system.callsMade.count > before)
    } catch {
      return (error, system.callsMade.count > before)
    }
  }

  @Test(
    "a sync falls back to fsync if the file system does not support device syncs", arguments: [ENOTSUP, EINVAL, ENOTTY])
  func unsupported(code: Int32) throws {
    let (failure, isSynced) = try sync(failingWith: code)
    #expect(failure == nil && isSynced)
  }

  @Test("any other device sync error fails the sync", arguments: [EIO, ENOSPC, EDQUOT, EROFS, EBADF, ENXIO])
  func failed(code: Int32) throws {
    let (failure, isSynced) = try sync(failingWith: code)
    #expect(failure?.description.contains("\(SystemError(code))") == true && !isSynced)
  }
}

extension DiskWrite {
  /// The names of the files that may be others after the change.
  fileprivate var names: [String] { if case .rename(let name, let other) = self { [name, other] } else { [file] } }
}
