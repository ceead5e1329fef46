import LogReplication
import Vocabulary

extension Timer {
  /// A leadership transfer is given up when this timer runs out.
  public static let transfer = Timer("transfer")
}

/// A leadership transfer that is under way (thesis §3.10).
///
/// The leader accepts no commands, so that the target's log can become as complete as its own. Then it asks the target
/// to start an election at once (TimeoutNow), and again after every further reply, because the request can be lost. The
/// target wins: it is first, and every server may vote for it. If it does not take over within an election timeout, the
/// leader gives the transfer up.
public struct LeadershipTransfer: Hashable, Sendable {
  /// The server that is to lead.
  public let target: ServerID

  /// A transfer that begins.
  public init(to target: ServerID) {
    self.target = target
  }

  /// Whether the target may be asked to start its election: it holds everything that the leader's log does. Otherwise
  /// it could lose the election, and the leader would have stepped down for nothing.
  public func isReady(_ followers: [Progress], _ log: Log) -> Bool {
    // hole 7.8: return false
    followers.contains { $0.follower == target && $0.matchIndex == log.last.index }
    // end of hole 7.8
  }

  /// Which of these servers is most likely to win an election: the one that is known to hold most of the leader's log,
  /// and of several the first. Nil if the leader replicates to none of them.
  public static func successor(among candidates: ServerSet, _ followers: [Progress]) -> ServerID? {
    // hole 7.9: return nil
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
  /// Adds the effects of an election that the leader has asked for. Its requests for votes are `requestVoteInTransfer`:
  /// otherwise the sticky followers of that leader would ignore them (thesis §4.2.3; etcd's campaignTransfer).
  public mutating func append(transferElection election: Effects) {
    // hole 7.10
    for effect in election.list {
      if case .send(.requestVote(let request), let voter) = effect {
        send(.requestVoteInTransfer(request), to: voter)
      } else {
        append(effect)
      }
    }
    // end of hole 7.10
  }
}
