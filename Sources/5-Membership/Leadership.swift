import LogReplication
import Snapshots
import Vocabulary

/// Everything that exists only while a server leads: the replication, and the membership change under way (§6).
public struct Leadership: Hashable, Sendable {
  /// The server that leads.
  public let leader: ServerID
  /// The term that it leads.
  public let term: Term
  /// What is sent from the log, and the snapshots.
  public private(set) var replication: CompactedReplication
  /// The new servers that catch up, if a change waits for some.
  public private(set) var catchUp: CatchUp?
  /// Whether an administrator waits for the outcome of a change.
  public private(set) var isAwaited = false
  /// For how many more heartbeats removed servers are replicated to.
  private var removalPatience: Int
  private let settings: Settings

  /// A leadership that begins, of a server with this log.
  public init(
    by leader: ServerID, in term: Term, _ history: ConfigurationHistory, _ log: Log, settings: Settings
  ) {
    self.leader = leader
    self.term = term
    self.settings = settings
    removalPatience = settings.membership.patience
    replication = CompactedReplication(
      Replication(by: leader, in: term, to: [], after: log.last, settings: settings.replication),
      settings: settings.snapshots)
    updateFollowers(history, log)
  }

  /// The servers that receive the log: all members, the new servers that catch up, and for a while the removed servers.
  /// The log tells these of their removal; otherwise they would start elections (§6).
  public func recipients(_ history: ConfigurationHistory) -> ServerSet {
    // hole 5.9: return history.current.members.subtracting([leader])
    var recipients = history.current.members
    if let catchUp { recipients.formUnion(catchUp.learners) }
    if removalPatience > 0 { recipients.formUnion(history.removed) }
    return recipients.subtracting([leader])
    // end of hole 5.9
  }

  // MARK: The change under way

  /// Why a membership change is refused now, or nil. If there are several reasons, the first one counts: it is too
  /// early, there is another change, or the request itself is wrong. Only voters are compared here, so to make servers
  /// learners changes nothing.
  public func refusal(
    of change: MembershipChange, _ history: ConfigurationHistory, _ log: Log
  ) -> ChangeAnswer.Refusal? {
    // hole 5.10: return .tooEarly
    let current = history.current
    guard log.hasCommitted(in: term) else { return .tooEarly }
    guard catchUp == nil, !current.isJoint, history.isCommitted(log) else { return .anotherChange }
    switch change {
    case .add(let id) where current.voters.contains(id): return .alreadyMember(id)
    case .remove(let id) where !current.voters.contains(id): return .notMember(id)
    default: break
    }
    let target = current.voters(after: change)
    guard !target.isEmpty else { return .noVoterLeft }
    guard target != current.voters else { return .unchanged }
    let isSingle = target.symmetricDifference(current.voters).count == 1
    return isSingle || settings.membership.method == .jointConsensus ? nil : .moreThanOne
    // end of hole 5.10
  }

  /// Begins a change that is not refused. Its new servers catch up first: they receive the log from now on.
  ///
  /// A server that is added again is a new server: what is known of its log is forgotten, because it may have lost its
  /// disk since it was removed.
  public mutating func begin(_ change: MembershipChange, _ history: ConfigurationHistory, _ log: Log) {
    // hole 5.11
    let target = history.current.voters(after: change)
    let new = target.subtracting(history.current.voters)
    replication.setFollowers(replication.servers.subtracting(new), after: log.last)
    catchUp = CatchUp(of: new, for: target, upTo: log.last.index, settings: settings)
    isAwaited = true
    updateFollowers(history, log)
    // end of hole 5.11
  }

  /// The next step of the change, or nil if there is none, or not yet.
  ///
  /// New servers that have caught up vote from now on: C_old,new is appended, or C_new if the settings say that single
  /// servers are added and removed. If they have not, the change is given up. Everything else follows from the log
  /// (`ConfigurationHistory.nextStep`); before a leader steps down it announces that the change is made.
  public func nextStep(_ history: ConfigurationHistory, _ log: Log) -> ChangeStep? {
    // hole 5.12: return nil
    switch catchUp?.verdict {
    case .failed(let servers): return .announce(.notCaughtUp(servers))
    case .ready: return .append(firstConfiguration(after: history.current))
    case .undecided, nil: break
    }
    let step = history.nextStep(of: leader, in: term, log)
    if case .append = step { return step }
    let isDone = isAwaited && catchUp == nil && history.isCommitted(log)
    return isDone ? .announce(.done(history.current)) : step
    // end of hole 5.12
  }

  private func firstConfiguration(after current: Configuration) -> Configuration {
    let target = catchUp?.target ?? current.voters
    switch settings.membership.method {
    case .jointConsensus: return Configuration(groups: [current.voters, target], learners: current.learners)
    case .singleServer: return Configuration(voters: target, learners: current.learners)
    }
  }

  /// Notes that a configuration was appended: the new servers vote, and the removed ones are replicated to for a while.
  public mutating func appendedConfiguration() {
    catchUp = nil
    removalPatience = settings.membership.patience
  }

  /// Notes that the outcome of the change was announced.
  public mutating func announced() {
    catchUp = nil
    isAwaited = false
  }

  // MARK: Followers

  /// Replicates to the servers that should receive the log now.
  private mutating func updateFollowers(_ history: ConfigurationHistory, _ log: Log) {
    replication.setFollowers(recipients(history), after: log.last)
  }

  /// Sends the entries that can be sent, and commits those that can be committed.
  public mutating func replicate(_ log: inout Log, _ history: ConfigurationHistory, into effects: inout Effects) {
    replication.replicate(&log, in: history.current, into: &effects)
  }

  /// Sends every follower a heartbeat. Removed servers are replicated to for some heartbeats after the
  /// configuration in force is committed.
  public mutating func sendHeartbeats(_ history: ConfigurationHistory, _ log: Log, into effects: inout Effects) {
    replication.sendHeartbeats(from: log, into: &effects)
    catchUp?.heartbeatPassed()
    if history.isCommitted(log) { removalPatience = max(0, removalPatience - 1) }
    updateFollowers(history, log)
  }

  // MARK: Replies

  /// Handles a follower's reply to an AppendEntries.
  public mutating func receive(
    _ reply: AppendEntries.Reply, from follower: ServerID, _ log: inout Log, _ history: ConfigurationHistory,
    _ snapshot: Snapshot?, into effects: inout Effects
  ) {
    replication.receive(reply, from: follower, &log, in: history.current, snapshot, into: &effects)
    noteProgress(of: follower, last: log.last.index)
  }

  /// Handles a follower's reply to an InstallSnapshot.
  public mutating func receive(
    _ reply: InstallSnapshot.Reply, from follower: ServerID, _ log: inout Log, _ history: ConfigurationHistory,
    _ snapshot: Snapshot?, into effects: inout Effects
  ) {
    replication.receive(reply, from: follower, &log, in: history.current, snapshot, into: &effects)
    noteProgress(of: follower, last: log.last.index)
  }

  /// Tells the catch-up how far a new server is after its reply.
  private mutating func noteProgress(of follower: ServerID, last: Index) {
    // hole 5.13
    guard catchUp?.learners.contains(follower) == true else { return }
    guard let progress = replication.followers.first(where: { $0.follower == follower }) else { return }
    let bytes = replication.outgoing.first { $0.follower == follower }?.offset ?? 0
    catchUp?.receivedReply(from: follower, matchIndex: progress.matchIndex, snapshotBytes: bytes, last: last)
    // end of hole 5.13
  }
}

extension Configuration {
  /// The voters after a membership change.
  func voters(after change: MembershipChange) -> ServerSet {
    switch change {
    case .add(let id): voters.union([id])
    case .remove(let id): voters.subtracting([id])
    case .replace(let servers): servers
    // Learners are for a later lesson.
    case .setLearners: voters
    }
  }
}
