import LogReplication
import Vocabulary

extension Timer {
  /// When this timer expires, the leader aborts its leadership transfer.
  public static let transfer = Timer("transfer")
}

/// A leadership transfer in progress (thesis §3.10).
///
/// The leader hands over by making the target start an election, with TimeoutNow, at a moment when the target is almost
/// certain to win it. A transfer ends when the leader steps down or aborts it.
public struct LeadershipTransfer: Hashable, Sendable {
  /// The server that should become the leader.
  public let target: ServerID

  /// Creates a transfer to `target`.
  public init(to target: ServerID) {
    self.target = target
  }

  /// Returns whether the leader, whose log is `log`, knows that neither it nor any follower could refuse the target a
  /// vote because of the target's log (thesis §3.10). A target that is not in `followers` is never ready.
  public func isReady(_ followers: [Progress], _ log: Log) -> Bool {
    // hole 7.8: return false
    // Voters compare whole logs, so the committed entries are not enough: the target could depose the leader and still
    // lose. Only the match index is knowledge. The next index also covers entries that may have been lost.
    followers.contains { $0.follower == target && $0.matchIndex == log.last.index }
    // end of hole 7.8
  }

  /// Returns the candidate whose log is known to give it the best chance in an election. Ties go to the one that comes
  /// first in `followers`. Returns nil if no candidate is in `followers`.
  public static func successor(among candidates: ServerSet, _ followers: [Progress]) -> ServerID? {
    // hole 7.9: return nil
    // The highest match index leaves the least to catch up on. It matters most to a removed leader, which steps down as
    // soon as its removal is committed. Only some of the voters may have its whole log by then.
    var best: Progress?
    for progress in followers where candidates.contains(progress.follower) {
      if let best, best.matchIndex >= progress.matchIndex { continue }
      best = progress
    }
    return best?.follower
    // end of hole 7.9
  }
}

extension Effects {
  /// Appends the effects of an election that TimeoutNow triggered, in their order. Sticky voters must be able to tell
  /// that the leader asked for this election (thesis §4.2.3). In every other respect it is an ordinary one.
  public mutating func append(transferElection election: Effects) {
    // hole 7.10
    for effect in election.list {
      // The voters have just heard from the leader, so they would ignore an ordinary RequestVote. The thesis adds a
      // flag to the request, and etcd's raft marks it with `campaignTransfer`.
      if case .send(.requestVote(let request), let voter) = effect {
        send(.requestVoteInTransfer(request), to: voter)
      } else {
        // This includes the election timer, which the target needs if it loses.
        append(effect)
      }
    }
    // end of hole 7.10
  }
}
