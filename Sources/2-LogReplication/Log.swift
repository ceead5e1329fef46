// The LogReplication module is lesson 2: every server applies the same commands in the same order (§5.3, §5.4).
//
// The leader appends commands to its log and sends them to the followers. A follower accepts entries only where its log
// matches the leader's, and the leader backs up until it finds that point. The leader also decides when an entry is
// *committed*, which means that no future leader can lack it. Only committed entries are applied.
//
// The algorithm of Figure 2 comes first. Read `Log` below, which is the follower's side, down to "Refinements". Then
// read `Replication.swift`, the leader's side, which begins with the commit rule, and `ReplicatingServer.swift`, which
// connects both to lesson 1.
//
// On a first reading, skip the refinements in this file, and all of `Progress.swift` after its opening comment. They
// add conflict hints, batches, a window of requests in flight, and request numbers.
//
// Known limits:
// - A follower receives at most one window of entries per round trip. If a quorum is faster than that, a distant
//   follower falls further behind for as long as the load lasts.
// - A server that has lost its disk must not rejoin under its old ID. The leader notices and repairs its log, but the
//   server has forgotten its vote and its acknowledgments, so it can help elect a leader that lacks committed entries.
// - The host saves the whole state (until lesson 3), the log grows forever (lesson 4), and a retried command can be
//   committed twice (lesson 6).

import Vocabulary

/// A server's log and its commit index (§5.3, Figure 6).
///
/// A *position* is a term and an index. It identifies an entry across all logs, because a leader creates at most one
/// entry per index in its term. If two logs contain the same position, they are identical up to that position (Log
/// Matching), so servers can compare logs by comparing positions.
///
/// Invariants:
/// 1. Terms never decrease from one entry to the next.
/// 2. `commitIndex` never decreases and never exceeds the last index.
/// 3. Entries are removed only when they conflict with a leader's entries. Committed entries are never removed.
public struct Log: Hashable, Sendable {
  /// The position just before the first entry. This is `.origin` unless the log has been compacted.
  public let base: LogPosition
  /// The entries after `base`.
  public private(set) var entries: [Entry]
  /// The highest index known to be committed.
  public private(set) var commitIndex: Index

  /// Creates a log with the given entries after `base`.
  ///
  /// Everything up to `base` counts as committed. Pass `commitIndex` if more is known to be committed; otherwise the
  /// server learns the commit index from the next leader.
  public init(_ entries: [Entry] = [], after base: LogPosition = .origin, commitIndex: Index = .zero) {
    self.base = base
    self.entries = entries
    self.commitIndex = max(commitIndex, base.index)
  }

  // MARK: Positions

  /// The position of the last entry, or `base` if there are no entries.
  public var last: LogPosition {
    guard let entry = entries.last else { return base }
    return LogPosition(term: entry.term, index: base.index.advanced(by: entries.count))
  }

  /// The term of the entry at `index`, or the base's term at the base's index. Nil for any index outside the log.
  public func term(at index: Index) -> Term? {
    guard index != base.index else { return base.term }
    return index > base.index && index <= last.index ? self[index].term : nil
  }

  /// The entry at `index`. The log must contain an entry at that index.
  public subscript(index: Index) -> Entry { entries[offset(of: index)] }

  /// Returns whether this log contains `position`: the AppendEntries consistency check (§5.3).
  ///
  /// The base counts as contained, and nothing before it does. `position` comes from another server, so it may lie far
  /// outside this log.
  public func contains(_ position: LogPosition) -> Bool {
    // hole 2.1: return false
    // The index is not enough, because leaders of different terms may each have created an entry there. Outside the
    // log, the term is nil and equals no term.
    term(at: position.index) == position.term
    // end of hole 2.1
  }

  // MARK: Entries

  /// Appends an entry that this server created as leader, and returns its position.
  @discardableResult
  public mutating func append(_ entry: Entry) -> LogPosition {
    assert(entry.term >= last.term, "an entry of term \(entry.term) would follow one of term \(last.term)")
    entries.append(entry)
    return last
  }

  /// Stores the leader's entries after `previous`, which the log must contain (Figure 2, AppendEntries RPC, steps 3 and
  /// 4).
  ///
  /// Afterward the log contains the new entries, and Log Matching holds. The request may be a delayed duplicate, and
  /// the leader relies on everything that this follower has acknowledged to it.
  public mutating func store(_ newEntries: [Entry], after previous: LogPosition) {
    // hole 2.3
    // Skip the entries that the log already has. The same index and term mean the same entry.
    var index = previous.index.next
    var missing = newEntries[...]
    while let entry = missing.first, entry.term == term(at: index) {
      missing.removeFirst()
      index = index.next
    }
    // Without a conflict nothing is removed, not even entries beyond the end of the request. The request may have been
    // delayed, and the leader may already have counted those entries toward a commit.
    guard !missing.isEmpty else { return }
    assert(index > commitIndex, "the committed entry at \(index) would be removed")
    // Any entry at `index` conflicts with the leader's. By Log Matching, the leader has none of the later ones either.
    entries.removeSubrange(offset(of: index)...)
    entries += missing
    // end of hole 2.3
  }

  // MARK: Commitment

  /// Records that the entries through `index` are committed (§5.3; Figure 2, All Servers).
  ///
  /// Each entry of this log that was not yet known to be committed reaches the state machine as one `.apply` effect, in
  /// log order. Invariant 2 must hold even if `index` is outdated or past the end of the log.
  public mutating func commit(through index: Index, into effects: inout Effects) {
    // hole 2.5
    let newest = min(index, last.index)
    // A delayed message may carry a lower commit index, but a commit is never undone.
    guard newest > commitIndex else { return }
    // Entries are applied as they are committed, so the commit index also serves as the paper's `lastApplied`.
    for index in commitIndex.next...newest { effects.append(.apply(self[index], at: index)) }
    commitIndex = newest
    // end of hole 2.5
  }

  /// Handles an AppendEntries request from the current leader (Figure 2, AppendEntries RPC, steps 2 to 5).
  ///
  /// A request that fails the consistency check changes nothing. Its outcome is a conflict, with the hint that
  /// `highestShared` defines.
  ///
  /// After any other request, the log contains the request's entries. The leader relies on the reported match, and a
  /// commit cannot be undone. Report a match, and commit, exactly as far as this request alone justifies.
  public mutating func receive(
    _ request: AppendEntries, into effects: inout Effects
  ) -> AppendEntries.Reply.Outcome {
    // hole 2.6: return .refused
    // Accepting entries only after a shared position is the induction step of Log Matching.
    guard contains(request.previous) else {
      return .conflict(at: request.previous, hint: highestShared(withLogThatHolds: request.previous))
    }
    store(request.entries, after: request.previous)
    // The request proves that the logs match through its last index (Figure 2: "index of last new entry"). Any later
    // entries may be from a deposed leader, so they are neither committed nor acknowledged.
    commit(through: min(request.commitIndex, request.lastIndex), into: &effects)
    return .matched(through: request.lastIndex)
    // end of hole 2.6
  }

  /// Converts a log index to an offset into `entries`.
  private func offset(of index: Index) -> Int { base.index.distance(to: index) - 1 }

  // MARK: Refinements

  /// Returns the highest position, at or before the index of `position`, that this log could share with another log
  /// that contains `position` (end of §5.3). The result is `base` if no entry qualifies.
  ///
  /// Nothing else is known about the other log, and `position` may lie far outside this log, on either side. Rule out
  /// only what invariant 1 rules out. In particular, the entry at `position.index` still qualifies if its term is lower
  /// than `position.term`.
  public func highestShared(withLogThatHolds position: LogPosition) -> LogPosition {
    // hole 2.2: return base
    // Terms never decrease along a log, so up to `position` the other log has no term above `position.term`. That
    // rules out our entries from higher terms, however many there are, and lets a repair skip whole terms.
    let before = entries.prefix(max(0, min(entries.count, base.index.distance(to: position.index))))
    // Our terms are sorted too, so a binary search finds the first entry that is ruled out.
    let count = before.partitioningIndex { $0.term > position.term }
    guard count > 0 else { return base }
    return LogPosition(term: entries[count - 1].term, index: base.index.advanced(by: count))
    // end of hole 2.2
  }

  /// Returns the entries for a request that continues after `index`, which must be between the base and the last index,
  /// inclusive (thesis §10.2.2).
  ///
  /// The batch is as long as both limits allow, with bytes measured by `Entry.size`. It is empty only if the log ends
  /// at `index`: an entry that is too large for any batch travels alone.
  public func entries(after index: Index, limit: ReplicationSettings.Batch) -> [Entry] {
    // hole 2.4: return []
    let waiting = entries[offset(of: index.next)...].prefix(limit.entries)
    var bytes = 0
    let fitting = waiting.prefix { entry in
      bytes += entry.size
      return bytes <= limit.bytes
    }
    // An oversized entry that was never sent would block every entry after it.
    return Array(fitting.isEmpty ? waiting.prefix(1) : fitting)
    // end of hole 2.4
  }
}

extension Collection {
  /// Returns the index of the first element that satisfies the predicate, or `endIndex` if none does.
  ///
  /// This is a binary search, so every later element must also satisfy the predicate. It takes O(log `count`) time.
  fileprivate func partitioningIndex(_ predicate: (Element) -> Bool) -> Index {
    var start = startIndex
    var length = count
    while length > 0 {
      let middle = index(start, offsetBy: length / 2)
      if predicate(self[middle]) {
        length /= 2
      } else {
        start = index(after: middle)
        length -= length / 2 + 1
      }
    }
    return start
  }
}
