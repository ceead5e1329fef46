import Holes
import LogReplication
import Snapshots
import Vocabulary

/// The state that a server keeps only while it is the leader: log replication and any membership change in progress
/// (§6).
public struct Leadership: Hashable, Sendable {
  /// The leader's own ID.
  public let leader: ServerID
  /// The term in which the leader was elected.
  public let term: Term
  /// The state of replicating entries and snapshots to the followers.
  public private(set) var replication: CompactedReplication
  /// The progress of the new servers, or nil if no change is in its catch-up phase.
  public private(set) var catchUp: CatchUp?
  /// Whether an administrator is waiting for the outcome of a change.
  public private(set) var isAwaited = false
  /// The number of heartbeats for which the leader will keep replicating to removed servers.
  private var removalPatience: Int
  private let settings: Settings

  /// Creates the state of a newly elected leader.
  public init(
    by leader: ServerID, in term: Term, _ history: ConfigurationHistory, _ log: Log, settings: Settings
  ) {
    self.leader = leader
    self.term = term
    self.settings = settings
    removalPatience = settings.membership.timeoutHeartbeats
    replication = CompactedReplication(
      Replication(by: leader, in: term, to: [], after: log.last, settings: settings.replication),
      settings: settings.snapshots)
    updateFollowers(history, log)
  }

  /// Returns the servers that the leader replicates to: the members of the current configuration, any new servers that
  /// are catching up, and, while `removalPatience` is positive, the removed servers. The result never includes the
  /// leader itself.
  ///
  /// Removed servers learn of their removal from the log. If replication to them stopped immediately, they would start
  /// elections (§6).
  public func recipients(_ history: ConfigurationHistory) -> ServerSet {
    return hole("5.9", history.current.members.subtracting([leader]))
  }

  // MARK: Membership changes

  /// Returns the reason to refuse `change`, or nil if the leader can start it. The checks are made in this order:
  ///
  /// - `.tooEarly`: the leader has not yet committed an entry from its own term.
  /// - `.anotherChange`: new servers are catching up, or the current configuration is joint or uncommitted.
  /// - The request is invalid: `.alreadyMember`, `.notMember`, `.noVoterLeft`, `.unchanged` or, with the single-server
  ///   method, `.moreThanOne`.
  ///
  /// Only voters are compared, so `.setLearners` counts as `.unchanged`.
  public func refusal(
    of change: MembershipChange, _ history: ConfigurationHistory, _ log: Log
  ) -> ChangeAnswer.Refusal? {
    return hole("5.10", .tooEarly)
  }

  /// Starts an accepted change. The leader creates a `CatchUp` for the servers being added as voters, even if there are
  /// none, and uses its own last log index as the goal. It adds those servers to its followers, and records that an
  /// administrator is waiting for the outcome.
  ///
  /// The leader first discards any replication progress that it has for these servers. A server that was removed and is
  /// being added again may have lost its disk in the meantime.
  public mutating func begin(_ change: MembershipChange, _ history: ConfigurationHistory, _ log: Log) {
    hole("5.11")
  }

  /// Returns the next step of the membership change, or nil if no step is due.
  ///
  /// Once the new servers have caught up, the leader appends C_old,new, or C_new with the single-server method. If
  /// catch-up fails, the leader announces which servers did not catch up. The other steps follow from the log
  /// (`ConfigurationHistory.nextStep`). Once the change's C_new is committed, the leader announces `.done` with that
  /// configuration if an administrator is waiting. A removed leader makes that announcement before it steps down.
  public func nextStep(_ history: ConfigurationHistory, _ log: Log) -> ChangeStep? {
    return hole("5.12", nil)
  }

  private func firstConfiguration(after current: Configuration) -> Configuration {
    let target = catchUp?.target ?? current.voters
    switch settings.membership.method {
    case .jointConsensus: return Configuration(groups: [current.voters, target], learners: current.learners)
    case .singleServer: return Configuration(voters: target, learners: current.learners)
    }
  }

  /// Records that the leader appended a configuration. This ends the catch-up phase and resets `removalPatience`.
  public mutating func appendedConfiguration() {
    catchUp = nil
    removalPatience = settings.membership.timeoutHeartbeats
  }

  /// Records that the outcome was announced, which ends the change.
  public mutating func announced() {
    catchUp = nil
    isAwaited = false
  }

  // MARK: Followers

  /// Updates the set of followers to match `recipients`.
  private mutating func updateFollowers(_ history: ConfigurationHistory, _ log: Log) {
    replication.setFollowers(recipients(history), after: log.last)
  }

  /// Sends pending entries to the followers and advances the commit index if possible.
  public mutating func replicate(_ log: inout Log, _ history: ConfigurationHistory, into effects: inout Effects) {
    replication.replicate(&log, in: history.current, into: &effects)
  }

  /// Sends a heartbeat to every follower and notifies `catchUp`, which measures time in heartbeats. If the current
  /// configuration is committed, this also decrements `removalPatience`.
  public mutating func sendHeartbeats(_ history: ConfigurationHistory, _ log: Log, into effects: inout Effects) {
    replication.sendHeartbeats(from: log, into: &effects)
    catchUp?.heartbeatPassed()
    if history.isCommitted(log) { removalPatience = max(0, removalPatience - 1) }
    updateFollowers(history, log)
  }

  // MARK: Replies

  /// Handles a follower's reply to AppendEntries.
  public mutating func receive(
    _ reply: AppendEntries.Reply, from follower: ServerID, _ log: inout Log, _ history: ConfigurationHistory,
    _ snapshot: Snapshot?, into effects: inout Effects
  ) {
    replication.receive(reply, from: follower, &log, in: history.current, snapshot, into: &effects)
    noteProgress(of: follower, last: log.last.index)
  }

  /// Handles a follower's reply to InstallSnapshot.
  public mutating func receive(
    _ reply: InstallSnapshot.Reply, from follower: ServerID, _ log: inout Log, _ history: ConfigurationHistory,
    _ snapshot: Snapshot?, into effects: inout Effects
  ) {
    replication.receive(reply, from: follower, &log, in: history.current, snapshot, into: &effects)
    noteProgress(of: follower, last: log.last.index)
  }

  /// Reports the progress of `follower` to `catchUp`, if that follower is catching up. The progress consists of its
  /// match index and the offset of its snapshot transfer, which is zero if there is no transfer. `last` is the leader's
  /// last log index.
  private mutating func noteProgress(of follower: ServerID, last: Index) {
    hole("5.13")
  }
}

extension Configuration {
  /// Returns the set of voters that results from `change`.
  func voters(after change: MembershipChange) -> ServerSet {
    switch change {
    case .add(let id): voters.union([id])
    case .remove(let id): voters.subtracting([id])
    case .replace(let servers): servers
    // Lesson 7 implements changes to the learners.
    case .setLearners: voters
    }
  }
}
