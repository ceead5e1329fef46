import Vocabulary

/// A server's log, together with the highest index that the server knows to be committed.
///
/// Raft never contradicts a committed entry, but a reset or a rolled-back folder can. The host uses this type to refuse
/// such a reset, and to stop a server before it applies a second history on top of the first.
struct CommittedLog {
  private let state: PersistentState
  let last: LogPosition
  /// The last entry that is known to be committed.
  let committed: LogPosition

  init(_ state: PersistentState, committedThrough index: Index) {
    self.state = state
    last = state.last
    let index = min(max(index, state.base.index), last.index)
    committed = state.position(at: index) ?? state.base
  }

  /// Whether this log has an entry that is known to be committed.
  func has(committed position: LogPosition) -> Bool {
    position.index <= committed.index || state.position(at: position.index) == position
  }

  /// Whether this log is certain to have every committed entry of another log, given only where that log ends.
  ///
  /// Being more up to date (§5.4.1) is not enough. In Figure 8, S5's log is more up to date than S2's, yet S2 has the
  /// entry that the other servers go on to commit.
  func hasCommittedEntries(ofLogEndingAt end: LogPosition) -> Bool {
    // The other log is a prefix of this one, or it does not extend past the committed entries that this one has.
    if has(committed: end) { return true }
    // Terms never decrease along the committed entries, so none of the other log's further entries can be committed.
    return end.term < committed.term
  }

  /// The first position in a leader's message that cannot be in the same log as the committed entries, if any.
  func firstConflict(in message: Message) -> LogPosition? {
    switch message {
    case .appendEntries(let request):
      let positions = zip(request.entries, request.previous.index.next...).map { LogPosition(term: $0.term, index: $1) }
      return ([request.previous] + positions).first(where: conflicts)
    case .installSnapshot(let chunk): return conflicts(chunk.snapshot.last) ? chunk.snapshot.last : nil
    default: return nil
    }
  }

  private func conflicts(_ position: LogPosition) -> Bool {
    if position.index > committed.index { return position.term < committed.term }
    // Of a compacted entry, only an upper bound on its term is known.
    return state.position(at: position.index).map { $0 != position } ?? (position.term > state.base.term)
  }
}

extension PersistentState {
  /// The position of the last entry.
  var last: LogPosition {
    LogPosition(term: entries.last?.term ?? base.term, index: base.index.advanced(by: entries.count))
  }

  /// The position at an index, or nil if the index is before the base or after the last entry.
  func position(at index: Index) -> LogPosition? {
    guard index >= base.index, index <= last.index else { return nil }
    let term = index == base.index ? base.term : entries[base.index.distance(to: index) - 1].term
    return LogPosition(term: term, index: index)
  }
}
