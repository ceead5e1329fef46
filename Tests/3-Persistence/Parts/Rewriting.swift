import Checkers
import LabSuite
import Persistence
import Simulator
import Testing
import Vocabulary

/// Component tests for `Journal.replace`, which rewrites the journal when the base of the log changes (lesson 4).
@Suite("Rewriting")
struct Rewriting {
  private let snapshot = Snapshot(
    SnapshotMetadata(last: at(2, 3), configuration: Configuration(groups: [[1, 2, 3], [3, 64]])), data: Array(0..<200))

  private var compacted: PersistentState {
    PersistentState(term: 3, vote: 64, snapshot: snapshot, entries: entries([2, 3], after: 3))
  }

  private func disk(holding state: PersistentState) throws -> (disk: MemoryDisk, journal: Journal) {
    var (disk, journal) = (MemoryDisk(), Journal())
    if let write = journal.append(SavedState.allRecords(of: state)) { try disk.perform(write) }
    try disk.sync()
    return (disk, journal)
  }

  @Test("A rewritten journal contains the whole state and accepts new records", .graded("Figure 2, §7"))
  func continues() {
    lab.inspect {
      var (disk, journal) = try disk(holding: state(after: sample.count))
      for round in 1...2 {
        for effect in journal.replace(with: SavedState.allRecords(of: compacted)) { try disk.perform(effect) }
        let found = try disk.recovered()
        try expectState(found, toBe: compacted, "After rewrite \(round) of the journal")
      }
      var longer = compacted
      longer.entries += entries([3], after: 5)
      var saved = SavedState(compacted)
      if let write = journal.append(saved.records(for: longer)) { try disk.perform(write) }
      let found = try disk.recovered()
      try expectState(found, toBe: longer, "After appending an entry to the rewritten journal")
    }
  }

  @Test("A crash during a rewrite leaves either the old or the new journal intact", .graded("Figure 2, §7"))
  func crashes() {
    lab.inspect {
      let before = state(after: sample.count)
      for seed in noted(UInt64(0)..<360) {
        var random = Random(seed: seed)
        var (disk, journal) = try disk(holding: before)
        disk.faults.tearsWrites = seed % 2 == 0
        disk.faults.forgetsAnyWrite = seed % 3 == 0
        // Leave a file behind, as an interrupted rewrite would.
        try disk.perform(.bytes(Array(repeating: 9, count: 5000), of: Journal.newFile, at: 0))
        try disk.sync()
        let effects = journal.replace(with: SavedState.allRecords(of: compacted))
        // Six consecutive seeds cover every combination of faults at one crash point.
        let performed = Int(seed / 6) % (effects.count + 1)
        for effect in effects.prefix(performed) { try disk.perform(effect) }
        disk.crash(keeping: PersistentState(), &random)
        let found = try disk.recovered()
        try require(
          found == compacted || found == before && performed < effects.count, .safety(.recovery),
          """
          The server crashed after effect \(performed) of \(effects.count) of a rewrite. Expected to recover \
          \(performed < effects.count ? "the old or the new state" : "the new state"), but got \
          \(found == before ? "the old state" : found.description).
          """,
          advice: Property.persistBeforeReply.advice)
      }
    }
  }

  @Test("`Durable` rewrites the journal when the base of the log changes", .graded("§7"))
  func rewrites() {
    lab.inspect {
      var (disk, _) = try disk(holding: state(after: sample.count))
      var (server, _) = try Durable<ScriptedServer>.boot(
        1, in: Configuration(voters: [1, 2, 3]), settings: Settings(), from: DiskImage(files: disk.files()))
      var longer = compacted
      longer.entries += entries([3], after: 5)
      let later = Snapshot(SnapshotMetadata(last: at(3, 5), configuration: Configuration(voters: [1])), data: [1])
      let shorter = PersistentState(term: 3, vote: 64, snapshot: later, entries: entries([3], after: 5))
      let stages: [(state: PersistentState, story: String, writes: ClosedRange<Int>)] = [
        (compacted, "The log was compacted", 1...5), (compacted, "Nothing changed", 0...0),
        (longer, "An entry was appended", 1...1), (shorter, "The log was compacted again", 1...5),
      ]
      for (state, story, writes) in noted(stages) {
        let (_, effects) = server.handle { inner in
          inner.persistent = state
          return ((), [.disarm(.heartbeat)])
        }
        // Canceling a timer early is harmless. `Safety/laterLabs` checks the order of the other effects.
        try require(
          effects.last == .disarm(.heartbeat),
          effects.contains(.disarm(.heartbeat)) ? .convention(.persistBeforeReply) : .safety(.persistBeforeReply),
          "\(story). Expected the inner server's effects to come last, but they do not.")
        for effect in effects.dropLast() { try disk.perform(effect) }
        let made = effects.filter { if case .write = $0 { true } else { false } }.count
        let bound = made < writes.lowerBound ? "at least \(writes.lowerBound)" : "at most \(writes.upperBound)"
        try require(
          writes.contains(made), made < writes.lowerBound ? .safety(.persistBeforeReply) : .convention(.cost),
          "\(story). Expected \(bound) write(s), but got \(made).")
        let found = try disk.recovered()
        try expectState(found, toBe: state, "\(story), and the journal was read back")
      }
    }
  }
}
