import Holes
import LogReplication
import Vocabulary

extension Timer {
  /// When this timer expires, the leader aborts its leadership transfer.
  public static let transfer = Timer("transfer")
}

/// A leadership transfer in progress (thesis §3.10).
///
/// The leader stops accepting commands so that the target can catch up with its log. It then sends TimeoutNow, which
/// makes the target start an election immediately. Because that message can be lost, the leader resends it after each
/// further reply from the target. The target normally wins, since it is the first candidate and its log is up-to-date.
/// If it does not take over within the maximum election timeout, the leader aborts the transfer.
public struct LeadershipTransfer: Hashable, Sendable {
  /// The server that should become the leader.
  public let target: ServerID

  /// Creates a transfer to `target`.
  public init(to target: ServerID) {
    self.target = target
  }

  /// Returns whether the target is known to have the leader's entire log, including uncommitted entries. If it started
  /// an election any earlier, it could depose the leader and still lose.
  public func isReady(_ followers: [Progress], _ log: Log) -> Bool {
    return hole("7.8", false)
  }

  /// Returns the candidate that is most likely to win an election: the one with the highest match index. Ties go to the
  /// one that comes first in `followers`. Returns nil if no candidate is in `followers`.
  public static func successor(among candidates: ServerSet, _ followers: [Progress]) -> ServerID? {
    return hole("7.9", nil)
  }
}

extension Effects {
  /// Appends the effects of an election triggered by TimeoutNow, replacing each RequestVote with
  /// `.requestVoteInTransfer`. All other effects, and their order, are preserved.
  ///
  /// Sticky followers would ignore an ordinary RequestVote (thesis §4.2.3; `campaignTransfer` in etcd).
  public mutating func append(transferElection election: Effects) {
    hole("7.10")
  }
}
