import LogReplication
import Membership
import Snapshots
import Vocabulary

/// Everything that exists only while a server leads: the leadership of lesson 5, and what decides when it pauses and
/// ends.
public struct Tenure: Hashable, Sendable {
  /// The replication, and the membership change under way.
  public var leadership: Leadership
  /// Which followers reply.
  public var quorumCheck = QuorumCheck()
  /// The transfer under way, if there is one.
  public var transfer: LeadershipTransfer?
  /// How much of the log is not committed.
  public var uncommitted: UncommittedSize

  /// A tenure that begins, with this log.
  public init(_ leadership: Leadership, _ log: Log) {
    self.leadership = leadership
    uncommitted = UncommittedSize(log)
  }

  /// Why the leader postpones a command now, or nil. A transfer counts first.
  public func postponement(of entry: Entry, _ settings: AvailabilitySettings) -> Postponement? {
    // hole 7.11: return nil
    if let transfer { return .leadershipTransfer(to: transfer.target) }
    return uncommitted.admits(entry.size, limit: settings.uncommittedBytes) ? nil : .tooMuchUncommitted
    // end of hole 7.11
  }

  // MARK: Leadership transfer

  /// Why a transfer to `target` is refused now, or nil. If there are several reasons, the first one counts: there is
  /// another transfer, the membership is changing, or the target itself is wrong.
  ///
  /// A leader that is asked for a change and for a transfer could complete neither: the next leader does not know which
  /// servers were catching up.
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

  /// The voter that should lead next: of those that have replied lately the one with the most complete log.
  public func successor(in configuration: Configuration) -> ServerID? {
    let candidates = configuration.voters.intersection(quorumCheck.recentlyActive)
    return LeadershipTransfer.successor(among: candidates, leadership.replication.followers)
  }

  /// Asks the target of the transfer to start its election, if its log is complete.
  public func requestElection(_ log: Log, into effects: inout Effects) {
    guard let transfer, transfer.isReady(leadership.replication.followers, log) else { return }
    effects.send(.timeoutNow(TimeoutNow(term: leadership.term)), to: transfer.target)
  }

  /// Handles what every reply of a follower means, whatever it is about: the follower is there; and if it is the target
  /// of the transfer, its log may be complete now.
  ///
  /// A reply of another term says neither. In a newer term the server follows another leader, or none.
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

  /// Why a membership change is refused now, or nil: because of a transfer, for the reasons of lesson 5, or because the
  /// learners that it asks for make no sense.
  public func refusal(
    of change: MembershipChange, _ history: ConfigurationHistory, _ log: Log
  ) -> ChangeAnswer.Refusal? {
    // hole 7.14: return .leadershipTransfer
    guard transfer == nil else { return .leadershipTransfer }
    let refusal = leadership.refusal(of: change, history, log)
    // To lesson 5, which counts voters, a change of the learners changes nothing.
    guard case .setLearners(let learners) = change, refusal == .unchanged else { return refusal }
    guard !history.current.voters.subtracting(learners).isEmpty else { return .noVoterLeft }
    return learners == history.current.learners ? .unchanged : nil
    // end of hole 7.14
  }
}

extension Configuration {
  /// The configuration with which a change begins that makes exactly these servers the learners.
  ///
  /// Learners decide nothing, so they come and go in one step. A voter that becomes a learner leaves its group: the old
  /// group and the new one both have to agree, as in every change of the voters (§6).
  public func changingLearners(to learners: ServerSet) -> Configuration {
    // hole 7.15: return self
    let remaining = voters.subtracting(learners)
    return Configuration(groups: remaining == voters ? [voters] : [voters, remaining], learners: learners)
    // end of hole 7.15
  }
}
