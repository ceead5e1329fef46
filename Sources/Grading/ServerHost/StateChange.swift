import Bytes
import Vocabulary

/// The difference between two successive persistent states of a server.
package struct StateChange: Hashable, Sendable {
  /// The term and the vote.
  package var term: Term
  package var vote: ServerID?
  /// The new snapshot, which may be absent. The outer nil means that the snapshot is unchanged.
  package var snapshot: Snapshot??
  /// The number of leading entries that are unchanged.
  package var kept: Int
  /// The entries that follow them.
  package var added: [Entry]

  /// The difference between two states.
  package init(from old: PersistentState, to new: PersistentState) {
    term = new.term
    vote = new.vote
    snapshot = old.snapshot == new.snapshot ? nil : .some(new.snapshot)
    // Comparing arrays that share their storage takes constant time.
    kept =
      old.entries == new.entries ? new.entries.count : zip(old.entries, new.entries).prefix { $0 == $1 }.count
    added = Array(new.entries[kept...])
  }
}

extension PersistentState {
  /// Applies an untrusted change. It checks only that the change can be applied, not that Raft permits it.
  ///
  /// - Throws: `Undecodable` if the change keeps more entries than the log has.
  package mutating func apply(_ change: StateChange) throws(Undecodable) {
    guard change.kept <= entries.count else { throw Undecodable("it keeps more entries than the log has") }
    term = change.term
    vote = change.vote
    if let snapshot = change.snapshot { self.snapshot = snapshot }
    if change.kept < entries.count { entries.removeSubrange(change.kept...) }
    entries += change.added
  }
}
