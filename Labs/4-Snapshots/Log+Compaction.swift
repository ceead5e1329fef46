import Holes
import LogReplication
import Vocabulary

// Log compaction (§7, Figure 12).
//
// A compacted log remembers its *base*, the position just before its first entry. The consistency check for the first
// entry needs the base, and so does an election when the log is empty. All entries through the base are committed, so
// every future leader has them too.

extension Log {
  /// Discards the entries through `index`, whose position becomes the new base. Later entries and the commit index are
  /// unchanged.
  ///
  /// - Precondition: `index` is committed, and is the index of either an entry in the log or the current base.
  public mutating func compact(through index: Index) {
    assert(index <= commitIndex, "cannot discard the uncommitted entry at index \(index)")
    hole("4.1")
  }
}

extension AppendEntries {
  /// Returns this request without the entries through `base`, and with `base` as its previous position. The other
  /// fields are preserved, and the result has no entries if the request ends at or before the base. A request whose
  /// previous index is at or after the base is returned unchanged.
  ///
  /// A delayed request can start before the follower's base. This is not a conflict: the entries through the base are
  /// committed, so they are the same in the leader's log. The remaining entries are handled as usual.
  public func trimmed(to base: LogPosition) -> AppendEntries {
    return hole("4.2", self)
  }
}
