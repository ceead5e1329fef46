import Holes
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

  /// Returns whether the log has the position's term at the position's index. The base counts as contained.
  ///
  /// This is the AppendEntries consistency check: two logs that contain the same position match up to that position.
  public func contains(_ position: LogPosition) -> Bool {
    return hole("2.1", false)
  }

  /// Returns the highest position that this log could share with another log that contains `position` (end of §5.3).
  ///
  /// The result is the position of the last entry whose index is at most `position.index` and whose term is at most
  /// `position.term`, or `base` if there is no such entry. Terms never decrease along a log, so the other log cannot
  /// have a higher term at or before `position`. This lets the leader skip a whole term at a time.
  ///
  /// No other entries are ruled out. In particular, the result may be the entry at `position.index`, even if its term
  /// is lower than `position.term`.
  public func highestShared(withLogThatHolds position: LogPosition) -> LogPosition {
    return hole("2.2", base)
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
  /// If an existing entry has the same index as a new entry but a different term, the log is truncated from that index.
  /// New entries that are not yet in the log are then appended.
  ///
  /// *Without such a conflict, nothing is removed*, not even entries beyond the end of the request. The request may
  /// have been delayed, and the follower may already have acknowledged those entries.
  public mutating func store(_ newEntries: [Entry], after previous: LogPosition) {
    hole("2.3")
  }

  /// Returns the next batch of entries after `index`, or an empty array if there are none. `index` must be between the
  /// base and the last index, inclusive.
  ///
  /// The batch is as long as possible without exceeding `limit.entries` entries or `limit.bytes` bytes, as measured by
  /// `Entry.size`. If the first entry alone exceeds the byte limit, the batch consists of that entry.
  public func entries(after index: Index, limit: ReplicationSettings.Batch) -> [Entry] {
    return hole("2.4", [])
  }

  // MARK: Commitment

  /// Advances the commit index to `index` or to the end of the log, whichever is lower, and emits an `.apply` effect
  /// for each newly committed entry, in log order.
  ///
  /// The commit index never decreases, even if a delayed message carries a lower value.
  public mutating func commit(through index: Index, into effects: inout Effects) {
    hole("2.5")
  }

  /// Handles an AppendEntries request from the current leader (Figure 2, AppendEntries RPC, steps 2 to 5).
  ///
  /// If the log does not contain `request.previous`, nothing changes. The outcome is a conflict at that position, and
  /// its hint is the highest position that the two logs could share.
  ///
  /// Otherwise the log stores the entries and commits up to the leader's commit index, *but not past the last index of
  /// the request* (Figure 2: "index of last new entry"), because any later entries may be from a different leader. For
  /// the same reason, the outcome is a match only through the last index of the request.
  public mutating func receive(
    _ request: AppendEntries, into effects: inout Effects
  ) -> AppendEntries.Reply.Outcome {
    return hole("2.6", .refused)
  }

  /// Converts a log index to an offset into `entries`.
  private func offset(of index: Index) -> Int { base.index.distance(to: index) - 1 }
}

extension Collection {
  /// Returns the index of the first element that satisfies the predicate, or `endIndex` if none does.
  ///
  /// This is a binary search, so every later element must also satisfy the predicate. It takes O(log `count`) time.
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
