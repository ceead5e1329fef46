import FileDisk
import Foundation
import SimulatedSystem
import Simulator
import TestTraits
import Testing
import Vocabulary

/// Runs a `FileDisk` on a simulated file system, and fails each system call in turn with each possible error.
@Suite("System call failures", .deadline)
struct FaultTests {
  private enum Step { case change(DiskWrite), sync, read }

  /// Every kind of operation that a server performs, and some that no server needs.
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

  /// The result of running the script.
  private struct Outcome {
    /// The files as of the last successful sync.
    var syncedFiles: [String: [UInt8]] = [:]
    /// For each file that has changed since that sync, all of its versions. Nil means that the file did not exist.
    var allowedVersions: [String: Set<[UInt8]?>] = [:]
    var failure: DiskFailure?

    /// Whether a crash may leave these files: each must have its synced contents or a later version.
    func allows(_ files: [String: [UInt8]]) -> Bool {
      Set(files.keys).union(syncedFiles.keys).union(allowedVersions.keys).allSatisfy { name in
        allowedVersions[name]?.contains(files[name]) ?? (files[name] == syncedFiles[name])
      }
    }
  }

  /// Runs the script to its end, or until a change or a sync fails.
  private func runScript(on system: SimulatedSystem) -> Outcome {
    var outcome = Outcome()
    do throws(DiskFailure) {
      var disk = try FileDisk(folder: "server", calls: system.calls)
      do throws(DiskFailure) {
        try runScript(on: &disk, &outcome)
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

  private func runScript(on disk: inout FileDisk, _ outcome: inout Outcome) throws(DiskFailure) {
    var model = MemoryDisk()
    for step in Self.script {
      switch step {
      case .change(let change):
        for name in change.affectedFiles { outcome.allowedVersions[name, default: []].insert(model.files()[name]) }
        try model.perform(change)
        for name in change.affectedFiles { outcome.allowedVersions[name]?.insert(model.files()[name]) }
        try disk.perform(change)
      case .sync:
        try disk.sync()
        outcome.syncedFiles = model.files()
        outcome.allowedVersions = [:]
      case .read:
        // A failed read changes nothing, so the next attempt may succeed.
        let files: [String: [UInt8]]
        do throws(DiskFailure) {
          files = try disk.files()
        } catch {
          outcome.failure = error
          files = try disk.files()
        }
        #expect(files == model.files())
      }
    }
  }

  /// Returns the files that a new process reads. The process relies on them, so this also checks that they survive a
  /// crash.
  private func recoverFiles(on system: SimulatedSystem) throws -> [String: [UInt8]] {
    let files = try FileDisk(folder: "server", calls: system.calls).files()
    system.crash()
    let filesAfterCrash = try FileDisk(folder: "server", calls: system.calls).files()
    #expect(files == filesAfterCrash, "Expected the data that was read at startup to survive a crash.")
    return files
  }

  /// The errors that each system call can return, according to its manual page.
  private static let errorCodes: [String: [Int32]] = [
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
    let outcome = runScript(on: system)
    #expect(outcome.failure == nil && outcome.syncedFiles.count == FileDisk.maxOpenFiles + 4)
    #expect(system.peakOpen < FileDisk.maxOpenFiles + 4)
    #expect(Set(system.callsMade) == Set(Self.errorCodes.keys), "Expected the script to use every system call.")
    system.crash()
    #expect(try recoverFiles(on: system) == outcome.syncedFiles)
  }

  @Test("every failed system call is reported, and synced data survives the failure")
  func failures() throws {
    let reference = SimulatedSystem()
    _ = runScript(on: reference)
    for (number, name) in reference.callsMade.enumerated() {
      for code in Self.errorCodes[name, default: []].prefix(TestSize.choose(quick: 1, full: .max)) {
        let fault = SimulatedSystem.Fault.call(number + 1, code: code)
        let context: Comment = "\(name), call \(number + 1): \(SystemError(code))"
        // A crash loses the unsynced data, whereas a killed process leaves it in the cache.
        let crashedSystem = SimulatedSystem(fault)
        let killedSystem = SimulatedSystem(fault)
        let outcome = runScript(on: crashedSystem)
        #expect(outcome.failure?.description.contains("\(SystemError(code))") == true, context)
        crashedSystem.crash()
        #expect(outcome.allows(try recoverFiles(on: crashedSystem)), context)

        _ = runScript(on: killedSystem)
        killedSystem.kill()
        _ = try recoverFiles(on: killedSystem)
      }
    }
  }

  @Test("a failure to write back cached data at any point is reported by the next sync")
  func writeBack() throws {
    let reference = SimulatedSystem()
    _ = runScript(on: reference)
    var failures = 0
    for number in reference.callsMade.indices {
      let system = SimulatedSystem(.writeBack(before: number + 1))
      let outcome = runScript(on: system)
      if outcome.failure != nil { failures += 1 }
      system.crash()
      #expect(outcome.allows(try recoverFiles(on: system)), "before call \(number + 1), \(reference.callsMade[number])")
    }
    #expect(failures > 20, "Expected more write-back failures to affect unsynced data.")
  }

  @Test("a system call that is interrupted by a signal is retried")
  func interruptions() throws {
    let reference = SimulatedSystem()
    let expected = runScript(on: reference).syncedFiles
    for number in reference.callsMade.indices {
      let system = SimulatedSystem(.call(number + 1, code: EINTR))
      let outcome = runScript(on: system)
      #expect(outcome.failure == nil && outcome.syncedFiles == expected, "\(reference.callsMade[number])")
      system.crash()
      #expect(try recoverFiles(on: system) == expected, "\(reference.callsMade[number])")
    }
  }

  @Test("a folder that a killed process created but did not sync is synced by the next process")
  func unsyncedFolder() throws {
    let system = SimulatedSystem()
    try system.calls.makeFolder("server")
    do {
      var disk = try FileDisk(folder: "server", calls: system.calls)
      try disk.perform(.bytes([1], of: "journal", at: 0))
      try disk.sync()
    }
    system.crash()
    #expect(try recoverFiles(on: system) == ["journal": [1]])
  }

  @Test("a partially readable file is not mistaken for a shorter file")
  func shortFile() throws {
    let system = SimulatedSystem()
    var disk = try FileDisk(folder: "server", calls: system.calls)
    try disk.perform(.bytes(Array(1...12), of: "journal", at: 0))
    try disk.sync()
    system.kill()
    var calls = system.calls
    calls.read = { descriptor, count, offset throws(SystemError) in
      offset < 10 ? try system.calls.read(descriptor, count, offset) : []
    }
    let other = try FileDisk(folder: "server", calls: calls)
    let failure = #expect(throws: DiskFailure.self) { try other.files() }
    #expect(failure?.description.contains("its size is 12 bytes, but only 10 could be read") == true)
  }
}

extension DiskWrite {
  /// The names of the files that the change can affect.
  fileprivate var affectedFiles: [String] {
    if case .rename(let name, let other) = self { [name, other] } else { [file] }
  }
}
