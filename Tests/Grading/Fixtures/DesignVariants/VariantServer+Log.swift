import Vocabulary

/// The log, and a follower's side of replication (§5.3).
extension VariantServer {
  /// The position just before the first entry in the log.
  public var base: LogPosition { snapshot?.last ?? .origin }
  var baseIndex: Int { snapshot?.last.index.intValue ?? 0 }
  var lastIndex: Int { baseIndex + log.count }

  func index(_ i: Int) -> Index { Index(UInt64(i)) }
  func entry(at i: Int) -> Entry { log[i - baseIndex - 1] }
  func term(at i: Int) -> Term { i == baseIndex ? base.term : entry(at: i).term }
  func position(_ i: Int) -> LogPosition { LogPosition(term: term(at: i), index: index(i)) }

  /// Whether the log or the snapshot covers a position in the leader's log.
  func contains(_ position: LogPosition) -> Bool {
    let i = position.index.intValue
    return i < baseIndex || (i <= lastIndex && term(at: i) == position.term)
  }

  mutating func append(_ entry: Entry) {
    log.append(entry)
    if Self.lab == 5, case .configuration = entry.content { configurationIndexes.append(lastIndex) }
  }

  mutating func truncate(after i: Int) {
    log.removeLast(lastIndex - i)
    configurationIndexes.removeAll { $0 > i }
  }

  mutating func commit(through target: Int) {
    while commitIndex < target {
      commitIndex += 1
      if Self.lab >= 4 { bytesSinceSnapshotRequest += entry(at: commitIndex).size }
      effects.append(.apply(entry(at: commitIndex), at: index(commitIndex)))
    }
  }

  mutating func accept(_ request: AppendEntries) -> AppendEntries.Reply.Outcome {
    var i = request.previous.index.intValue
    if Choice.acksCommitIndex.isOn && i < commitIndex { return .matched(through: index(commitIndex)) }
    guard contains(request.previous) else {
      let hint = hint(for: request.previous)
      if Choice.truncatesOnConflict.isOn && i > commitIndex && i <= lastIndex { truncate(after: i - 1) }
      return .conflict(at: request.previous, hint: hint)
    }
    if Choice.unsafeTruncate.isOn { truncate(after: max(i, commitIndex)) }
    for entry in request.entries {
      i += 1
      if i > baseIndex && i <= lastIndex && term(at: i) != entry.term { truncate(after: i - 1) }
      if i > lastIndex { append(entry) }
    }
    commit(through: min(request.commitIndex.intValue, i))
    return .matched(through: index(i))
  }

  private func hint(for previous: LogPosition) -> LogPosition {
    let rejected = previous.index.intValue
    var hint = max(baseIndex, min(rejected - 1, lastIndex))
    if Choice.firstOfTermHint.isOn {
      while rejected <= lastIndex && hint > commitIndex && term(at: hint) == term(at: rejected) { hint -= 1 }
    } else {
      while hint > baseIndex && term(at: hint) > previous.term { hint -= 1 }
    }
    return position(hint)
  }
}
