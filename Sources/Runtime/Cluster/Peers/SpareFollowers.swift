import Vocabulary

/// The followers that a leader does not need for a quorum. Their entries are delayed briefly and sent in batches
/// ("thrifty" replication: Moraru et al., SOSP 2013).
///
/// A command commits when the fastest quorum has synced it. A spare follower that syncs it at the same time does not
/// speed that up, and slows the others down if they share a disk or a processor. With the delay, it syncs several
/// commands at once.
///
/// Safety is unaffected, because Raft tolerates delayed messages. If a follower in the quorum is slow or down, a spare
/// follower completes the quorum slightly later. It is then ahead, so the two swap roles.
struct SpareFollowers {
  private var spares: ServerSet = []
  /// The next choice is made when an entry after this one is committed.
  private var awaited = Index.zero

  /// Whether a message may be delayed, which is the case if it carries entries to a spare follower.
  func canDelay(_ message: Message, to follower: ServerID) -> Bool {
    guard case .appendEntries(let request) = message else { return false }
    return spares.contains(follower) && !request.entries.isEmpty
  }

  /// Sends the entries after `last` to all followers without delay, until one of them is committed. This gives a spare
  /// follower the chance to show that it is now faster.
  mutating func reconsider(after last: Index) {
    spares = []
    awaited = last
  }

  /// If the commit index has advanced, picks the quorum from the voters with the highest match indexes. Ties favor the
  /// current members of the quorum.
  mutating func choose(of leader: ServerID, _ status: Status, in configuration: Configuration) {
    guard status.isLeader else { return reconsider(after: status.last.index) }
    guard status.commitIndex > awaited else { return }
    func rank(_ follower: Status.Follower) -> (Index, Int) {
      (follower.matchIndex, spares.contains(follower.id) ? 0 : 1)
    }
    let ranking = status.followers.sorted { rank($0) > rank($1) }
    reconsider(after: status.commitIndex)
    var quorum: ServerSet = [leader]
    for follower in ranking {
      let isNeeded = configuration.voters.contains(follower.id) && !configuration.canDecide(with: quorum)
      if isNeeded { quorum.insert(follower.id) } else { spares.insert(follower.id) }
    }
  }
}
