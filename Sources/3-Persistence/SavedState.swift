import Vocabulary

/// What the journal holds of a server: enough to find the records that are missing.
public struct SavedState: Hashable, Sendable {
  private var term: Term
  private var vote: ServerID?
  private var runs: TermRuns

  /// The journal holds all of this state.
  public init(_ state: PersistentState) {
    term = state.term
    vote = state.vote
    runs = TermRuns(of: state.entries, after: state.base)
  }

  /// The position before the first entry of the saved log.
  public var base: LogPosition { runs.base }

  /// The records that are missing for `state`, whose log begins at the same base. None, if nothing has changed.
  ///
  /// Their order matters if a crash leaves only the first of them on the disk. The term comes first: a log with entries
  /// of a newer term than the server's is corrupt. A truncation comes before the entries that replace what it removes.
  /// What is returned once is taken to be saved, and is not returned again.
  public mutating func records(for state: PersistentState) -> [Record] {
    // hole 3.2: return []
    var records: [Record] = []
    if state.term != term || state.vote != vote {
      term = state.term
      vote = state.vote
      records.append(.term(term, vote: vote))
    }
    let shared = runs.agreement(with: state.entries)
    if shared < runs.last {
      runs.truncate(after: shared)
      records.append(.truncate(after: shared))
    }
    let new = state.entries[base.index.distance(to: shared)...]
    if !new.isEmpty {
      runs.append(new)
      records.append(.append(new, after: shared))
    }
    return records
    // end of hole 3.2
  }

  /// The records of a new journal that holds all of `state`.
  public static func allRecords(of state: PersistentState) -> [Record] {
    let beginning = PersistentState(term: state.term, vote: state.vote, snapshot: state.snapshot)
    var saved = SavedState(beginning)
    let snapshot = state.snapshot.map { [Record.snapshot($0)] } ?? []
    return [.term(state.term, vote: state.vote)] + snapshot + saved.records(for: state)
  }
}
