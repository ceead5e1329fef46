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

  /// Returns the reason that the leader cannot append `entry` now, or nil if it can (thesis §3.10).
  public func postponement(of entry: Entry, _ settings: AvailabilitySettings) -> Postponement? {
    // The target might never catch up with a growing log. Even after TimeoutNow, one more entry could cost it votes.
    if let transfer { return .leadershipTransfer(to: transfer.target) }
    return uncommitted.admits(entry.size, limit: settings.uncommittedBytes) ? nil : .tooMuchUncommitted
  }

  // MARK: Leadership transfer

  /// Returns the reason to refuse a transfer to `target`, or nil if it can start.
  public func refusal(
    ofTransferTo target: ServerID, _ history: ConfigurationHistory, _ log: Log
  ) -> TransferAnswer.Refusal? {
    if let transfer { return .anotherTransfer(to: transfer.target) }
    guard !isChangingMembership(history, log) else { return .membershipChange }
    guard target != leadership.leader else { return .leadsAlready }
    return history.current.voters.contains(target) ? nil : .notVoter(target)
  }

  /// Returns whether a membership change keeps the leader from handing over now.
  ///
  /// A transfer must not lose anything that only this leader knows, and needs a log that has stopped growing and a
  /// configuration that cannot be rolled back. It does not matter which leader began a change, or whether an
  /// administrator is waiting for it.
  private func isChangingMembership(_ history: ConfigurationHistory, _ log: Log) -> Bool {
    return hole("7.12", true)
  }

  /// Returns the best voter to take over, among those that replied recently.
  public func successor(in configuration: Configuration) -> ServerID? {
    let candidates = configuration.voters.intersection(quorumCheck.recentlyActive)
    return LeadershipTransfer.successor(among: candidates, leadership.replication.followers)
  }

  /// Sends TimeoutNow to the transfer's target if the target is ready.
  public func requestElection(_ log: Log, into effects: inout Effects) {
    guard let transfer, transfer.isReady(leadership.replication.followers, log) else { return }
    effects.send(.timeoutNow(TimeoutNow(term: leadership.term)), to: transfer.target)
  }

  /// Takes note of a reply to AppendEntries or InstallSnapshot, which `leadership` has already processed.
  ///
  /// The term alone decides whether a reply shows that its sender is in contact with this leader. Only such a reply
  /// counts for CheckQuorum (thesis §6.2), or advances a transfer. A transfer must survive a target that lags behind
  /// and a TimeoutNow that is lost, without a timer of its own. Only a reply from the target triggers a TimeoutNow, and
  /// at most one.
  public mutating func receivedReply(
    of replyTerm: Term, from follower: ServerID, _ log: Log, into effects: inout Effects
  ) {
    hole("7.13")
  }

  // MARK: Stepping down

  /// Handles the end of this leadership, whatever its cause. The server then discards this state.
  ///
  /// No administrator may be left waiting for the outcome of a change or a transfer, or be told one that could turn
  /// out to be false.
  func reportEnd(into effects: inout Effects) {
    hole("7.23")
  }

  /// Runs just before the leader steps down because `configuration`, in which it has no vote, is committed (thesis
  /// §4.2.2).
  ///
  /// The voters should not have to wait for an election timeout, even if some of them are down, nor split their votes.
  /// This is not an administrator's transfer: it has no outcome, and the leader cannot wait for anything.
  func resign(from configuration: Configuration, into effects: inout Effects) {
    hole("7.24")
  }

  /// Returns the reason to postpone commands while the leader has no vote in its current `configuration`, or nil if it
  /// can accept them (thesis §4.2.2).
  ///
  /// When this leader resigns, its successor must have a log that can win, however busy the clients are. But if the
  /// removal is slow to commit, clients must not wait forever: the leader stops postponing when `timeWithoutVote`
  /// reaches the maximum election timeout. The reason names the likeliest successor, or any voter if none has replied.
  func handover(in configuration: Configuration, _ settings: ElectionSettings) -> Postponement? {
    guard !configuration.voters.contains(leadership.leader) else { return nil }
    return hole("7.25", nil)
  }

  // MARK: Membership changes

  /// Returns the reason to refuse `change`, or nil if the leader can start it. `.setLearners` names all the learners
  /// that the cluster is to have, and demotes any voters among them.
  public func refusal(
    of change: MembershipChange, _ history: ConfigurationHistory, _ log: Log
  ) -> ChangeAnswer.Refusal? {
    // A change appends entries, and the log must not grow during a transfer.
    guard transfer == nil else { return .leadershipTransfer }
    let refusal = leadership.refusal(of: change, history, log)
    // Lesson 5 compares only voters, so it reports every change to the learners as `.unchanged`.
    guard case .setLearners(let learners) = change, refusal == .unchanged else { return refusal }
    guard !history.current.voters.subtracting(learners).isEmpty else { return .noVoterLeft }
    return learners == history.current.learners ? .unchanged : nil
  }
}

extension Configuration {
  /// Returns the first configuration of the change `.setLearners(learners)`, starting from this one, which is not
  /// joint.
  ///
  /// The result's learners are exactly `learners`, including any that still have a vote. The change takes one step if
  /// it leaves all quorums as they are. Otherwise it follows the paper's §6, even for one server, with C_old first.
  public func changingLearners(to learners: ServerSet) -> Configuration {
    return hole("7.15", self)
  }
}
