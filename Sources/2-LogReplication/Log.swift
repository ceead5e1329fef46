import Vocabulary

/// The log of one server, and how much of it is committed (§5.3, Figure 6).
///
/// A position, which is a term and an index, identifies an entry in all logs: a leader creates at most one entry for an
/// index in its term. Two logs that hold entries at the same position hold the same entries up to there (Log Matching),
/// so to compare logs it is enough to compare positions.
///
/// Invariants:
/// 1. Terms never decrease from one entry to the next.
/// 2. `commitIndex` never decreases, and is never beyond the end.
/// 3. Entries disappear only where another leader's entries replace them, and never if they are committed.
public struct Log: Hashable, Sendable {
  /// The position before the first entry: `.origin`, as long as the log holds all entries that there ever were.
  public let base: LogPosition
  /// The entries, the first of which follows `base`.
  public private(set) var entries: [Entry]
  /// The highest index that is known to be committed.
  public private(set) var commitIndex: Index

  /// A log with these entries after `base`. Everything up to the base is committed. The next leader says how much of
  /// the rest is, unless it is known.
  public init(_ entries: [Entry] = [], after base: LogPosition = .origin, commitIndex: Index = .zero) {
    self.base = base
    self.entries = entries
    self.commitIndex = max(commitIndex, base.index)
  }

  // MARK: Positions

  /// The position of the last entry.
  public var last: LogPosition {
    guard let entry = entries.last else { return base }
    return LogPosition(term: entry.term, index: base.index.advanced(by: entries.count))
  }

  /// The term of the entry at `index`, or of the base, if that is its index; nil if the log holds nothing there.
  public func term(at index: Index) -> Term? {
    guard index != base.index else { return base.term }
    return index > base.index && index <= last.index ? self[index].term : nil
  }

  /// The entry at `index`, which has to be within the log.
  public subscript(index: Index) -> Entry { entries[offset(of: index)] }

  /// Whether the log holds an entry at this position. If so, it matches, up to there, every log that holds it.
  public func contains(_ position: LogPosition) -> Bool {
    // hole 2.1: return false
    term(at: position.index) == position.term
    // end of hole 2.1
  }

  /// The highest position of this log that a log which holds `position` may hold too (end of §5.3).
  ///
  /// Terms never decrease along a log. So up to `position` the other log has no entry of a newer term than
  /// `position`'s, and it shares no entry of a newer term. That skips a whole term at a time. Nothing else is excluded
  /// here, not even an entry of another term at the very same index.
  public func highestShared(withLogThatHolds position: LogPosition) -> LogPosition {
    // hole 2.2: return base
    let before = entries.prefix(max(0, min(entries.count, base.index.distance(to: position.index))))
    let count = before.partitioningIndex { $0.term > position.term }
    guard count > 0 else { return base }
    return LogPosition(term: entries[count - 1].term, index: base.index.advanced(by: count))
    // end of hole 2.2
  }

  // MARK: Entries

  /// Appends a leader's own entry, and returns its position.
  @discardableResult
  public mutating func append(_ entry: Entry) -> LogPosition {
    assert(entry.term >= last.term, "an entry of term \(entry.term) would follow one of term \(last.term)")
    entries.append(entry)
    return last
  }

  /// Stores entries of the leader after `previous`, which the log contains (Figure 2, AppendEntries RPC, 3 and 4).
  ///
  /// Entries that the log already holds stay, *and so does everything after them*: the request may be an old one, and
  /// what follows may have been acknowledged since. Only an entry of another term is removed, with all that follow it.
  public mutating func store(_ newEntries: [Entry], after previous: LogPosition) {
    // hole 2.3
    var index = previous.index.next
    var missing = newEntries[...]
    while let entry = missing.first, entry.term == term(at: index) {
      missing.removeFirst()
      index = index.next
    }
    guard !missing.isEmpty else { return }
    assert(index > commitIndex, "the committed entry at \(index) would be removed")
    entries.removeSubrange(offset(of: index)...)
    entries += missing
    // end of hole 2.3
  }

  /// The entries after `index`, as many as one request may carry; a single one however large it is.
  public func entries(after index: Index, limit: ReplicationSettings.Batch) -> [Entry] {
    // hole 2.4: return []
    let waiting = entries[offset(of: index.next)...].prefix(limit.entries)
    var bytes = 0
    let fitting = waiting.prefix { entry in
      bytes += entry.size
      return bytes <= limit.bytes
    }
    return Array(fitting.isEmpty ? waiting.prefix(1) : fitting)
    // end of hole 2.4
  }

  // MARK: What is committed

  /// Commits all entries up to `index` that the log holds, and applies those that were not committed before.
  ///
  /// An older message may say less: the commit index never decreases.
  public mutating func commit(through index: Index, into effects: inout Effects) {
    // hole 2.5
    let newest = min(index, last.index)
    guard newest > commitIndex else { return }
    for index in commitIndex.next...newest { effects.append(.apply(self[index], at: index)) }
    commitIndex = newest
    // end of hole 2.5
  }

  /// The receiver's rule of AppendEntries (Figure 2, Receiver implementation, 2 to 5), for a request of the current
  /// leader.
  ///
  /// A request whose `previous` the log does not contain is a conflict and changes nothing. Otherwise the entries are
  /// stored; and the log is committed up to the leader's commit index, *but not beyond the last entry of the request*:
  /// it may still be another leader's there (Figure 2: "index of last new entry").
  public mutating func receive(
    _ request: AppendEntries, into effects: inout Effects
  ) -> AppendEntries.Reply.Outcome {
    // hole 2.6: return .refused
    guard contains(request.previous) else {
      return .conflict(at: request.previous, hint: highestShared(withLogThatHolds: request.previous))
    }
    store(request.entries, after: request.previous)
    commit(through: min(request.commitIndex, request.lastIndex), into: &effects)
    return .matched(through: request.lastIndex)
    // end of hole 2.6
  }

  /// The place in `entries` of the entry at `index`.
  private func offset(of index: Index) -> Int { base.index.distance(to: index) - 1 }
}

extension Collection {
  /// The index of the first element for which the condition holds, or `endIndex` if there is none. From that element on
  /// it has to hold for all. O(log `count`).
  fileprivate func partitioningIndex(_ holds: (Element) -> Bool) -> Index {
    var start = startIndex
    var length = count
    while length > 0 {
      let middle = index(start, offsetBy: length / 2)
      if holds(self[middle]) {
        length /= 2
      } else {
        start = index(after: middle)
        length -= length / 2 + 1
      }
    }
    return start
  }
}
