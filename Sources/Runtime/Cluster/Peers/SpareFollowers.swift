import Vocabulary

/// The followers without which a leader has a quorum. Their entries wait for a moment, and travel together with those
/// that follow ("thrifty" replication: Moraru et al., SOSP 2013).
///
/// A command is committed when the fastest quorum has synced it. A spare follower that syncs it at the same time does
/// not make it faster, and slows the others down if they share a disk or a processor. Later it needs one sync for
/// several commands.
///
/// No rule of Raft is concerned: any message may be late. If a follower of the quorum is slow or down, a spare one
/// completes the quorum a little later. It is ahead then, and the two change places.
struct SpareFollowers {
  private var spares: ServerSet = []
  /// The next choice is made when an entry after this one is committed.
  private var awaited = Index.zero

  /// Whether a message can wait: it carries entries to a spare follower.
  func canWait(_ message: Message, to follower: ServerID) -> Bool {
    guard case .appendEntries(let request) = message else { return false }
    return spares.contains(follower) && !request.entries.isEmpty
  }

  /// Has the entries after `last` leave for all followers at once, until one of them is committed. Otherwise a spare
  /// follower could not show that it has become the faster one.
  mutating func reconsider(after last: Index) { (spares, awaited) = ([], last) }

  /// Chooses the quorum anew if more is committed: from the voters that hold the most entries. Of two that hold the
  /// same, the one that has been in the quorum stays.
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
      let isNeeded = configuration.voters.contains(follower.id) && !configuration.hasQuorum(quorum)
      if isNeeded { quorum.insert(follower.id) } else { spares.insert(follower.id) }
    }
  }
}
