import Vocabulary

/// The part of a server's state that Raft's safety properties relate to other servers.
struct SafetyState: Hashable {
  let id: ServerID
  let term: Term
  let isLeader: Bool
  /// The index of the last compacted entry.
  let base: Int
  /// The terms of the entries after `base`.
  let terms: [Term]
  let commitIndex: Int

  /// Returns the term of the entry at an index, or nil if it is compacted or missing.
  func term(at index: Int) -> Term? { terms.indices.contains(index - base - 1) ? terms[index - base - 1] : nil }
}

/// Tracks the leaders and committed entries along each schedule, and notices when a server contradicts them.
///
/// The suites' checkers are too slow to run in every state. This is a fast filter for Election Safety, Leader
/// Completeness and State Machine Safety, which depend on how the servers' states combine. It only selects schedules
/// for the checkers, and never reports a violation itself.
struct Histories {
  private struct Commit: Hashable {
    let entryTerm: Term
    /// The term in which the entry was committed.
    let term: Term
  }

  private struct History: Hashable {
    var leaders: [Term: ServerID] = [:]
    var commits: [Int: Commit] = [:]

    /// Adds a server's state. Returns false if it contradicts the history.
    mutating func add(_ safetyState: SafetyState) -> Bool {
      if safetyState.isLeader, leaders[safetyState.term] != safetyState.id {
        guard leaders.updateValue(safetyState.id, forKey: safetyState.term) == nil else { return false }
        for (index, commit) in commits where commit.term < safetyState.term && index > safetyState.base {
          guard safetyState.term(at: index) == commit.entryTerm else { return false }
        }
      }
      for (index, term) in zip((safetyState.base + 1)..., safetyState.terms) where index <= safetyState.commitIndex {
        let commit = commits[index] ?? Commit(entryTerm: term, term: safetyState.term)
        guard commit.entryTerm == term else { return false }
        commits[index] = commit
      }
      return true
    }
  }

  private var histories = Numbering<History>()
  private var successors = PairTable()

  /// Creates a table in which zero is the empty history.
  init() { _ = histories.number(of: History()) }

  /// Returns a history extended by a server's state, or nil if that state contradicts it.
  mutating func adding(_ safetyState: Number, from all: borrowing Numbering<SafetyState>, to history: Number) -> Number?
  {
    if let known = successors.value(for: history, safetyState) { return known == .max ? nil : known }
    var extended = histories[history]
    let successor = extended.add(all[safetyState]) ? histories.number(of: extended) : nil
    successors.insert(successor ?? .max, for: history, safetyState)
    return successor
  }
}
