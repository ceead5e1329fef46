import Holes
import Vocabulary

/// A summary of the state in the journal, used to compute which records still have to be written.
public struct SavedState: Hashable, Sendable {
  private var term: Term
  private var vote: ServerID?
  private var runs: TermRuns

  /// Creates the summary of a journal that contains all of `state`.
  public init(_ state: PersistentState) {
    term = state.term
    vote = state.vote
    runs = TermRuns(of: state.entries, after: state.base)
  }

  /// The position just before the first entry of the saved log.
  public var base: LogPosition { runs.base }

  /// Returns the records that bring the journal up to date with `state`, whose log must have the same base. The changes
  /// then count as saved, so a second call with the same state returns no records.
  ///
  /// The result has up to three records, each included only if it is needed: the term and vote, a truncation after the
  /// last index at which the two logs match, and the entries that follow that index. The records must be in that order,
  /// because a crash may preserve only the first one or two. The journal would be corrupt if it contained entries from
  /// a term higher than the saved term, or replacement entries with no truncation before them.
  public mutating func records(for state: PersistentState) -> [Record] {
    return hole("3.2", [])
  }

  /// Returns the records for a new journal that contains all of `state`.
  public static func allRecords(of state: PersistentState) -> [Record] {
    let beginning = PersistentState(term: state.term, vote: state.vote, snapshot: state.snapshot)
    var saved = SavedState(beginning)
    let snapshot = state.snapshot.map { [Record.snapshot($0)] } ?? []
    return [.term(state.term, vote: state.vote)] + snapshot + saved.records(for: state)
  }
}
