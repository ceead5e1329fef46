import Checkers
import LabSuite
import Persistence
import Vocabulary

/// Checks every short sequence of calls to this lesson's components against the reference solution's results.
///
/// A `query` reads the state, and a `call` changes it and returns a result. Their labels are the keys of the expected
/// results in `Tables`, and `depth` is the length of the longest sequence.
enum ExhaustiveChecks {
  /// Checks `PersistentState.replay`, which applies one journal record to the state during recovery.
  static func replay() throws {
    var check = ExhaustiveCheck(depth: 3, from: [("The state is empty, in term 2", PersistentState(term: 2))])
    check.query("term") { $0.term }
    check.query("vote") { $0.vote }
    check.query("snapshot?.last") { $0.snapshot?.last }
    check.query("the terms of the entries") { $0.entries.map(\.term) }

    // The records include ones that are invalid in some states or in all of them.
    var records: [Record] = [
      .term(1, vote: nil), .term(2, vote: nil), .term(2, vote: 1), .term(2, vote: 2), .term(3, vote: nil),
    ]
    for index in Index(0)...2 {
      let last = LogPosition(term: Term(index.number + 1), index: index)
      let metadata = SnapshotMetadata(last: last, configuration: Configuration(voters: [1]))
      records += [.truncate(after: index), .snapshot(Snapshot(metadata, data: []))]
      for terms: [Term] in [[], [1], [2], [1, 3], [1, 2, 1, 2]] {
        let entries = terms.map { Entry(term: $0, .noop) }
        records.append(.append(entries[...], after: index))
      }
    }

    for record in records {
      check.call("replay(\(record))") { state, _ in (try? state.replay(record)) == nil ? "an error" : "no error" }
    }
    try check.run(on: "PersistentState.replay", against: .replay, for: .recovery)
  }
}
