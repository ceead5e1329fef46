import Holes
import LogReplication
import Membership
import Snapshots
import Vocabulary

/// The state that a server keeps only while it is the leader. It combines lesson 5's `Leadership` with the state for
/// CheckQuorum, leadership transfer and the limit on uncommitted bytes.
public struct LeaderState: Hashable, Sendable {
  /// Log replication and any membership change in progress.
  public var leadership: Leadership
  /// Tracks which followers have replied recently.
  public var quorumCheck = QuorumCheck()
  /// The leadership transfer in progress, if any.
  public var transfer: LeadershipTransfer?
  /// The size of the uncommitted entries in the log.
  public var uncommitted: UncommittedSize

  /// Creates the state of a newly elected leader.
  public init(_ leadership: Leadership, _ log: Log) {
    self.leadership = leadership
    uncommitted = UncommittedSize(log)
  }

  /// Returns the reason to postpone `entry`, or nil if the leader can append it. The leader postpones every entry
  /// during a transfer. Otherwise it postpones an entry if `uncommitted` does not admit the entry's size under the
  /// limit in `settings`.
  public func postponement(of entry: Entry, _ settings: AvailabilitySettings) -> Postponement? {
    return hole("7.11", nil)
  }

  // MARK: Leadership transfer

  /// Returns the reason to refuse a transfer to `target`, or nil if it can start. The checks are made in this order:
  ///
  /// - `.anotherTransfer`: a transfer is already in progress.
  /// - `.membershipChange`: new servers are catching up, or the current configuration is joint or uncommitted.
  /// - `.leadsAlready` or `.notVoter`: the target is the leader itself, or is not a voter.
  ///
  /// Transfers and membership changes are mutually exclusive, because the next leader would not know which servers were
  /// catching up.
  public func refusal(
    ofTransferTo target: ServerID, _ history: ConfigurationHistory, _ log: Log
  ) -> TransferAnswer.Refusal? {
    return hole("7.12", .noCandidate)
  }

  /// Returns the best voter to take over: the one with the highest match index among those that replied recently.
  public func successor(in configuration: Configuration) -> ServerID? {
    let candidates = configuration.voters.intersection(quorumCheck.recentlyActive)
    return LeadershipTransfer.successor(among: candidates, leadership.replication.followers)
  }

  /// Sends TimeoutNow to the transfer's target if the target has the leader's entire log.
  public func requestElection(_ log: Log, into effects: inout Effects) {
    guard let transfer, transfer.isReady(leadership.replication.followers, log) else { return }
    effects.send(.timeoutNow(TimeoutNow(term: leadership.term)), to: transfer.target)
  }

  /// Records a follower's reply for CheckQuorum. If the follower is the target of a transfer, this also sends it
  /// TimeoutNow, provided that it has the entire log.
  ///
  /// A reply from any other term is ignored, because it does not show that the sender follows this leader.
  public mutating func receivedReply(
    of replyTerm: Term, from follower: ServerID, _ log: Log, into effects: inout Effects
  ) {
    hole("7.13")
  }

  // MARK: Membership changes

  /// Returns the reason to refuse `change`, or nil if the leader can start it.
  ///
  /// Every change is refused during a transfer. Otherwise lesson 5's checks apply (`Leadership.refusal`), except that
  /// `.setLearners` is `.unchanged` only if it names the current learners, and is refused with `.noVoterLeft` if it
  /// would demote every voter.
  public func refusal(
    of change: MembershipChange, _ history: ConfigurationHistory, _ log: Log
  ) -> ChangeAnswer.Refusal? {
    return hole("7.14", .leadershipTransfer)
  }
}

extension Configuration {
  /// Returns the first configuration of a change that replaces the set of learners with `learners`.
  ///
  /// Learners do not count toward a quorum, so adding or removing them takes a single step. Demoting a voter to a
  /// learner changes the voters, so the result is then a joint configuration (§6). C_old consists of the current
  /// voters, and C_new of the voters that remain.
  public func changingLearners(to learners: ServerSet) -> Configuration {
    return hole("7.15", self)
  }
}

/// The former name of `LeaderState`. This file and the tests keep it, so that labs from earlier releases still compile.
@available(swift, deprecated: 7, renamed: "LeaderState")
public typealias Tenure = LeaderState
