import Checkers
import LabSuite
import Persistence
import Simulator
import Testing
import Vocabulary

/// Component tests for `Journal.replace`, which rewrites the journal when a snapshot changes the log's base (lesson 4).
/// `at(2, 5)` is the log position with term 2 and index 5, written 2.5.
///
/// PersistenceLab.swift explains the test harness and the categories of failures.
@Suite("Rewriting")
struct Rewriting {
  private let snapshot = Snapshot(
    SnapshotMetadata(last: at(2, 3), configuration: Configuration(groups: [[1, 2, 3], [3, 64]])), data: Array(0..<200))

  private var compactedState: PersistentState {
    PersistentState(term: 3, vote: 64, snapshot: snapshot, entries: entries([2, 3], after: 3))
  }

  /// Returns a disk with a synced journal of `state`, and the `Journal` that wrote it.
  private func makeDisk(holding state: PersistentState) throws -> (disk: MemoryDisk, journal: Journal) {
    var disk = MemoryDisk()
    var journal = Journal()
    if let write = journal.append(SavedState.allRecords(of: state)) { try disk.perform(write) }
    try disk.sync()
    return (disk, journal)
  }

  @Test("A rewritten journal contains the whole state and accepts new records", .graded("Figure 2, §7"))
  func continues() {
    lab.inspect {
      var (disk, journal) = try makeDisk(holding: sampleState(after: sampleRecords.count))
      for round in 1...2 {
        for effect in journal.replace(with: SavedState.allRecords(of: compactedState)) { try disk.perform(effect) }
        let recovered = try disk.recovered()
        try expectState(recovered, toBe: compactedState, "After rewrite \(round) of the journal")
      }

      var extendedState = compactedState
      extendedState.entries += entries([3], after: 5)
      // `SavedState` tracks what the journal holds, and returns the records for what has changed.
      var saved = SavedState(compactedState)
      if let write = journal.append(saved.records(for: extendedState)) { try disk.perform(write) }
      let recovered = try disk.recovered()
      try expectState(recovered, toBe: extendedState, "After appending an entry to the rewritten journal")
    }
  }

  @Test("A crash during a rewrite leaves either the old or the new journal intact", .graded("Figure 2, §7"))
  func crashes() {
    lab.inspect {
      let oldState = sampleState(after: sampleRecords.count)
      for seed in tracked(UInt64(0)..<360) {
        var random = Random(seed: seed)
        var (disk, journal) = try makeDisk(holding: oldState)
        // A crash may leave the last write incomplete, lose any subset of the unsynced writes, or both.
        disk.faults.tearsWrites = seed % 2 == 0
        disk.faults.forgetsAnyWrite = seed % 3 == 0
        // Leave a file behind, as an interrupted rewrite would.
        try disk.perform(.bytes(Array(repeating: 9, count: 5000), of: Journal.newFile, at: 0))
        try disk.sync()

        let effects = journal.replace(with: SavedState.allRecords(of: compactedState))
        // Six consecutive seeds cover every combination of faults at one crash point.
        let performedCount = Int(seed / 6) % (effects.count + 1)
        for effect in effects.prefix(performedCount) { try disk.perform(effect) }
        // `keeping` matters only for a server that has no journal.
        disk.crash(keeping: PersistentState(), &random)

        let recovered = try disk.recovered()
        let isInterrupted = performedCount < effects.count
        try require(
          recovered == compactedState || (isInterrupted && recovered == oldState), .safety(.recovery),
          """
          The server crashed after effect \(performedCount) of \(effects.count) of a rewrite. Expected to recover \
          \(isInterrupted ? "the old or the new state" : "the new state"), but got \
          \(recovered == oldState ? "the old state" : recovered.description).
          """)
      }
    }
  }

  @Test("`Durable` rewrites the journal when the base of the log changes", .graded("§7"))
  func rewrites() {
    lab.inspect {
      var (disk, _) = try makeDisk(holding: sampleState(after: sampleRecords.count))
      // `Durable` saves the state of an inner server, here a stub.
      var (server, _) = try Durable<ScriptedServer>.boot(
        1, in: Configuration(voters: [1, 2, 3]), settings: Settings(), from: DiskImage(files: disk.files()))
      var extendedState = compactedState
      extendedState.entries += entries([3], after: 5)
      let secondSnapshot = Snapshot(
        SnapshotMetadata(last: at(3, 5), configuration: Configuration(voters: [1])), data: [1])
      let recompactedState = PersistentState(
        term: 3, vote: 64, snapshot: secondSnapshot, entries: entries([3], after: 5))
      let steps: [(state: PersistentState, context: String, allowedWrites: ClosedRange<Int>)] = [
        (compactedState, "The log was compacted", 1...5),
        (compactedState, "Nothing changed", 0...0),
        (extendedState, "An entry was appended", 1...1),
        (recompactedState, "The log was compacted again", 1...5),
      ]

      for (state, context, allowedWrites) in tracked(steps) {
        // Simulate an event in which the inner server changes its state and returns one effect.
        let (_, effects) = server.handle { inner in
          inner.persistent = state
          return ((), [.disarm(.heartbeat)])
        }
        // Canceling a timer early is harmless. `Safety/laterLabs` checks the order of the other effects.
        try require(
          effects.last == .disarm(.heartbeat),
          effects.contains(.disarm(.heartbeat)) ? .convention(.persistBeforeReply) : .safety(.persistBeforeReply),
          "\(context). Expected the inner server's effects to come last, but they do not.")

        for effect in effects.dropLast() { try disk.perform(effect) }
        let writeCount = effects.filter { if case .write = $0 { true } else { false } }.count
        let bound =
          writeCount < allowedWrites.lowerBound
          ? "at least \(allowedWrites.lowerBound)" : "at most \(allowedWrites.upperBound)"
        try require(
          allowedWrites.contains(writeCount),
          writeCount < allowedWrites.lowerBound ? .safety(.persistBeforeReply) : .convention(.cost),
          "\(context). Expected \(bound) write(s), but got \(writeCount).")
        let recovered = try disk.recovered()
        try expectState(recovered, toBe: state, "\(context), and the journal was read back")
      }
    }
  }
}
