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
  /// How long the leader has led without being a voter, in whole heartbeat intervals.
  var timeWithoutVote = Duration.zero

  /// Creates the state of a newly elected leader.
  public init(_ leadership: Leadership, _ log: Log) {
    self.leadership = leadership
    uncommitted = UncommittedSize(log)
  }

  /// Returns the reason that the leader cannot append `entry` now, or nil if it can (thesis §3.10). A transfer takes
  /// precedence over the limit in `settings`.
  public func postponement(of entry: Entry, _ settings: AvailabilitySettings) -> Postponement? {
    return hole("7.11", nil)
  }

  // MARK: Leadership transfer

  /// Returns the reason to refuse a transfer to `target`, or nil if it can start. In order of precedence, the reasons
  /// are `.anotherTransfer`, `.membershipChange`, `.leadsAlready` and `.notVoter`.
  ///
  /// A membership change is in progress from the moment that this leader accepts it or finds it in the log, until its
  /// final configuration is committed. The entry with the cluster's first configuration counts as a change too.
  public func refusal(
    ofTransferTo target: ServerID, _ history: ConfigurationHistory, _ log: Log
  ) -> TransferAnswer.Refusal? {
    return hole("7.12", .noCandidate)
  }

  /// Returns the best voter to take over, among those that replied recently.
  public func successor(in configuration: Configuration) -> ServerID? {
    let candidates = configuration.voters.intersection(quorumCheck.recentlyActive)
    return LeadershipTransfer.successor(among: candidates, leadership.replication.followers)
  }

  /// Returns the reason to postpone commands while the leader waits to commit its own removal, or else nil.
  ///
  /// If the log stops growing, the voters that commit the removal have the whole log, so one of them can take over at
  /// once. Otherwise the successor could lose to a voter with a longer log. As in a transfer, the leader gives up after
  /// about the maximum election timeout.
  func handover(in configuration: Configuration, _ settings: ElectionSettings) -> Postponement? {
    guard !configuration.voters.contains(leadership.leader), timeWithoutVote < settings.timeout.upperBound else {
      return nil
    }
    // A leader that inherited its removal may not have heard from any voter yet.
    return (successor(in: configuration) ?? configuration.voters.min()).map { .leadershipTransfer(to: $0) }
  }

  /// Sends TimeoutNow to the transfer's target if the target is ready.
  public func requestElection(_ log: Log, into effects: inout Effects) {
    guard let transfer, transfer.isReady(leadership.replication.followers, log) else { return }
    effects.send(.timeoutNow(TimeoutNow(term: leadership.term)), to: transfer.target)
  }

  /// Takes note of a reply to AppendEntries or InstallSnapshot, which `leadership` has already processed.
  ///
  /// A reply has an effect only if its term indicates that the sender follows this leader. Such a reply counts for
  /// CheckQuorum (thesis §6.2). TimeoutNow can be lost, so once a transfer's target is ready, the leader sends it one
  /// TimeoutNow for each such reply from it.
  public mutating func receivedReply(
    of replyTerm: Term, from follower: ServerID, _ log: Log, into effects: inout Effects
  ) {
    hole("7.13")
  }

  // MARK: Membership changes

  /// Returns the reason to refuse `change`, or nil if the leader can start it. `.leadershipTransfer` takes precedence
  /// over lesson 5's reasons, which keep their order.
  ///
  /// `.setLearners` names all the learners that the cluster is to have, and demotes any voters among them. It has to
  /// wait for its turn like any other change. Beyond that, only `.noVoterLeft` and `.unchanged` can apply to it.
  public func refusal(
    of change: MembershipChange, _ history: ConfigurationHistory, _ log: Log
  ) -> ChangeAnswer.Refusal? {
    return hole("7.14", .leadershipTransfer)
  }
}

extension Configuration {
  /// Returns the first configuration of the change `.setLearners(learners)`, starting from this one, which is not
  /// joint.
  ///
  /// The result's learners are exactly `learners`, including any that still have a vote. It is joint (§6), with C_old
  /// first, only if the change affects the voters, and then even if it affects just one.
  public func changingLearners(to learners: ServerSet) -> Configuration {
    return hole("7.15", self)
  }
}
