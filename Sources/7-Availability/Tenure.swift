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
    // hole 7.11: return nil
    if let transfer { return .leadershipTransfer(to: transfer.target) }
    return uncommitted.admits(entry.size, limit: settings.uncommittedBytes) ? nil : .tooMuchUncommitted
    // end of hole 7.11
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
    // hole 7.12: return .noCandidate
    if let transfer { return .anotherTransfer(to: transfer.target) }
    let isStable = leadership.catchUp == nil && !history.current.isJoint && history.isCommitted(log)
    guard isStable else { return .membershipChange }
    guard target != leadership.leader else { return .leadsAlready }
    return history.current.voters.contains(target) ? nil : .notVoter(target)
    // end of hole 7.12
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
    // hole 7.13
    guard replyTerm == leadership.term else { return }
    quorumCheck.receivedReply(from: follower)
    if follower == transfer?.target { requestElection(log, into: &effects) }
    // end of hole 7.13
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
    // hole 7.14: return .leadershipTransfer
    guard transfer == nil else { return .leadershipTransfer }
    let refusal = leadership.refusal(of: change, history, log)
    // Lesson 5 compares only voters, so it reports every change to the learners as `.unchanged`.
    guard case .setLearners(let learners) = change, refusal == .unchanged else { return refusal }
    guard !history.current.voters.subtracting(learners).isEmpty else { return .noVoterLeft }
    return learners == history.current.learners ? .unchanged : nil
    // end of hole 7.14
  }
}

extension Configuration {
  /// Returns the first configuration of a change that replaces the set of learners with `learners`.
  ///
  /// Learners do not count toward a quorum, so adding or removing them takes a single step. Demoting a voter to a
  /// learner changes the voters, so the result is then a joint configuration (§6). C_old consists of the current
  /// voters, and C_new of the voters that remain.
  public func changingLearners(to learners: ServerSet) -> Configuration {
    // hole 7.15: return self
    let remaining = voters.subtracting(learners)
    return Configuration(groups: remaining == voters ? [voters] : [voters, remaining], learners: learners)
    // end of hole 7.15
  }
}

/// The former name of `LeaderState`. This file and the tests keep it, so that labs from earlier releases still compile.
@available(swift, deprecated: 7, renamed: "LeaderState")
public typealias Tenure = LeaderState
