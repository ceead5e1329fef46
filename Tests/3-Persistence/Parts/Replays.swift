import Checkers
import LabSuite
import Persistence
import Testing
import Vocabulary

/// Component tests for `PersistentState.replay`, which applies valid journal records and rejects invalid ones.
/// `.entries` is a record that appends entries with the given terms. `at(2, 5)` is the log position with term 2 and
/// index 5, written 2.5.
///
/// PersistenceLab.swift explains the test harness and the categories of failures.
@Suite("Replays")
struct Replays {
  private let snapshot = Snapshot(
    SnapshotMetadata(last: at(2, 3), configuration: Configuration(voters: [1])), data: [7])

  @Test("Replaying a record applies its change", .graded("Figure 2, Persistent state"))
  func changes() {
    lab.inspect {
      var replayed = PersistentState()
      for (count, record) in tracked(zip(1..., sampleRecords)) {
        try replayed.replay(record)
        try expectState(replayed, toBe: sampleState(after: count), "After replaying \"\(record)\"")
      }

      var compacted = PersistentState(term: 3)
      try compacted.replay(.snapshot(snapshot))
      try compacted.replay(.entries([2, 3, 3], after: 3))
      try compacted.replay(.truncate(after: 5))
      let expected = PersistentState(term: 3, snapshot: snapshot, entries: entries([2, 3], after: 3))
      try expectState(compacted, toBe: expected, "After replaying a snapshot, entries and a truncation")
    }
  }

  /// Valid records after `sampleRecords`, which leaves term 3, a vote for S64, and four entries, the last from term 2.
  private static let validRecords: [Record] = [
    .term(3, vote: 64), .term(4, vote: nil), .term(4, vote: 1), .entries([2, 3], after: 4), .truncate(after: 4),
    .truncate(after: 0), .append([], after: 4),
  ]

  /// Records that a correct server never writes after `sampleRecords`.
  private static let invalidRecords: [(reason: String, record: Record)] = [
    ("the term decreases", .term(2, vote: nil)),
    ("the vote changes", .term(3, vote: 5)),
    ("the vote is withdrawn", .term(3, vote: nil)),
    ("it leaves a gap in the log", .entries([3], after: 5)),
    ("the log already has entries at these indexes", .entries([3], after: 3)),
    ("the entry's term is lower than the previous entry's", .entries([1], after: 4)),
    ("the terms of the new entries decrease", .entries([3, 2], after: 4)),
    ("the entry's term is higher than the server's", .entries([4], after: 4)),
    ("the truncation is beyond the end of the log", .truncate(after: 5)),
    (
      "the snapshot comes after entries",
      .snapshot(Snapshot(SnapshotMetadata(last: at(2, 4), configuration: Configuration(voters: [1])), data: []))
    ),
  ]

  @Test("A record that no correct server could have written is rejected", .graded("Figure 2, Persistent state"))
  func refuses() {
    lab.inspect {
      for record in tracked(Self.validRecords) {
        var state = sampleState(after: sampleRecords.count)
        do {
          try state.replay(record)
        } catch {
          throw Violation(
            .progress(.recovery),
            "Expected the valid record \"\(record)\" to be replayed, but it was rejected: \(error)")
        }
      }

      for (reason, record) in tracked(Self.invalidRecords) {
        var state = sampleState(after: sampleRecords.count)
        try require(
          (try? state.replay(record)) == nil, .convention(.recovery),
          "Expected the record \"\(record)\" to be rejected because \(reason), but it was replayed.")
        try expectState(
          state, toBe: sampleState(after: sampleRecords.count), "The rejected record \"\(record)\" changed the state",
          else: .convention(.recovery))
      }
    }
  }

  @Test("A vote can be recorded after its term has been saved", .graded("Figure 2, Persistent state"))
  func votes() {
    lab.inspect {
      var state = PersistentState(term: 5)
      do {
        try state.replay(.term(5, vote: 2))
      } catch {
        throw Violation(
          .progress(.recovery),
          "The server had not voted in term 5. Expected its vote for S2 to be replayed, but it was rejected: \(error)")
      }
      try require(
        state.vote == 2, .safety(.oneVote),
        "Expected a vote for S2 after replaying it in term 5, but the state does not have that vote.")
    }
  }

  @Test("A snapshot must be unique, precede all entries, and have a valid position", .graded("§7"))
  func snapshots() {
    lab.inspect {
      func snapshotRecord(through last: LogPosition) -> Record {
        .snapshot(Snapshot(SnapshotMetadata(last: last, configuration: Configuration(voters: [1])), data: []))
      }
      let cases: [(records: [Record], description: String)] = [
        ([.snapshot(snapshot), .snapshot(snapshot)], "a second snapshot"),
        ([snapshotRecord(through: at(4, 3))], "a snapshot with a higher term than the server's"),
        ([snapshotRecord(through: at(0, 0))], "a snapshot with index 0"),
        ([snapshotRecord(through: at(1, Index(1 << 62)))], "a snapshot with index 2^62"),
        ([.snapshot(snapshot), .entries([2], after: 0)], "entries that do not directly follow the snapshot"),
        ([.snapshot(snapshot), .entries([1], after: 3)], "entries with a lower term than the snapshot's"),
        ([.snapshot(snapshot), .truncate(after: 2)], "a truncation to an index inside the snapshot"),
      ]
      for (records, description) in tracked(cases) {
        var state = PersistentState(term: 3)
        try require(
          (try? records.forEach { try state.replay($0) }) == nil, .convention(.recovery),
          "Expected replay to reject \(description), but it accepted the records.")
      }

      // These are the lowest and the highest valid index.
      for index in tracked([1, Index(1 << 62 - 1)]) {
        var state = PersistentState(term: 3)
        try require(
          (try? state.replay(snapshotRecord(through: at(3, index)))) != nil, .progress(.recovery),
          "Expected a server in term 3 to accept a snapshot with term 3 and index \(index), but it was rejected.")
      }
      try ExhaustiveChecks.replay()
    }
  }
}
