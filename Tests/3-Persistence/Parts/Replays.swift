import Checkers
import LabSuite
import Persistence
import Testing
import Vocabulary

/// `PersistentState.replay` alone: the change that a record describes, and what no server can have written.
@Suite("Replays")
struct Replays {
  private let snapshot = Snapshot(
    SnapshotMetadata(last: at(2, 3), configuration: Configuration(voters: [1])), data: [7])

  @Test("Every record is replayed as its change", .graded("Figure 2, Persistent state"))
  func changes() {
    lab.inspect {
      var replayed = PersistentState()
      for (count, record) in noted(zip(1..., sample)) {
        try replayed.replay(record)
        try expectState(replayed, toBe: state(after: count), "\"\(record)\" is replayed")
      }
      var compacted = PersistentState(term: 3)
      try compacted.replay(.snapshot(snapshot))
      try compacted.replay(.entries([2, 3, 3], after: 3))
      try compacted.replay(.truncate(after: 5))
      let expected = PersistentState(term: 3, snapshot: snapshot, entries: entries([2, 3], after: 3))
      try expectState(compacted, toBe: expected, "Entries after a snapshot are replayed")
    }
  }

  /// Records that may follow `sample`, which ends in term 3 with a vote for S64 and four entries, the last of term 2.
  private static let possible: [Record] = [
    .term(3, vote: 64), .term(4, vote: nil), .term(4, vote: 1), .entries([2, 3], after: 4), .truncate(after: 4),
    .truncate(after: 0), .append([], after: 4),
  ]

  /// Records that no server writes after `sample`.
  private static let impossible: [(why: String, record: Record)] = [
    ("the term decreases", .term(2, vote: nil)),
    ("the vote changes", .term(3, vote: 5)),
    ("the vote is taken back", .term(3, vote: nil)),
    ("a gap in the log", .entries([3], after: 5)),
    ("entries at indexes that the log has already", .entries([3], after: 3)),
    ("an entry of an older term after newer ones", .entries([1], after: 4)),
    ("terms that decrease among new entries", .entries([3, 2], after: 4)),
    ("an entry of a newer term than the server's", .entries([4], after: 4)),
    ("a truncation after the log's end", .truncate(after: 5)),
    (
      "a snapshot after entries",
      .snapshot(Snapshot(SnapshotMetadata(last: at(2, 4), configuration: Configuration(voters: [1])), data: []))
    ),
  ]

  @Test("A record that no server can have written here is refused", .graded("Figure 2, Persistent state"))
  func refuses() {
    lab.inspect {
      for record in noted(Self.possible) {
        var end = state(after: sample.count)
        do {
          try end.replay(record)
        } catch {
          throw Violation(.recovery, "A server may write \"\(record)\" here, and it is refused: \(error)")
        }
      }
      for (why, record) in noted(Self.impossible) {
        var end = state(after: sample.count)
        try require(
          (try? end.replay(record)) == nil, .recovery, "\"\(record)\" is replayed, although it is impossible: \(why).")
        try expectState(end, toBe: state(after: sample.count), "\"\(record)\" is refused, and must change nothing")
      }
    }
  }

  @Test("Figure 2: a term without a vote may be followed by its vote", .graded("Figure 2, Persistent state"))
  func votes() {
    lab.inspect {
      var state = PersistentState(term: 5)
      do {
        try state.replay(.term(5, vote: 2))
      } catch {
        throw Violation(.recovery, "In term 5 the server had not voted, and its vote for S2 is refused: \(error)")
      }
      try require(state.vote == 2, .oneVote, "The vote of term 5 is lost.")
    }
  }

  @Test("§7: a snapshot comes before all entries, once, and is of no newer term", .graded("§7"))
  func snapshots() {
    lab.inspect {
      func metadata(_ last: LogPosition) -> Record {
        .snapshot(Snapshot(SnapshotMetadata(last: last, configuration: Configuration(voters: [1])), data: []))
      }
      let cases: [(records: [Record], why: String)] = [
        ([.snapshot(snapshot), .snapshot(snapshot)], "a second snapshot"),
        ([metadata(at(4, 3))], "a snapshot of a newer term than the server's"),
        ([metadata(at(0, 0))], "a snapshot of no entry"),
        ([metadata(at(1, Index(1 << 62)))], "a snapshot with an index of 2^62"),
        ([.snapshot(snapshot), .entries([2], after: 0)], "entries that do not follow the snapshot"),
        ([.snapshot(snapshot), .entries([1], after: 3)], "entries of an older term than the snapshot's"),
        ([.snapshot(snapshot), .truncate(after: 2)], "a truncation before the snapshot's end"),
      ]
      for (records, why) in noted(cases) {
        var state = PersistentState(term: 3)
        try require(
          (try? records.forEach { try state.replay($0) }) == nil, .recovery,
          "Records are replayed, although they are impossible: \(why).")
      }
      for index in noted([1, Index(1 << 62 - 1)]) {
        var state = PersistentState(term: 3)
        try require(
          (try? state.replay(metadata(at(3, index)))) != nil, .recovery,
          "A snapshot of term 3 with index \(index) is possible for a server in term 3, and is refused.")
      }
    }
  }
}
