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
  /// The number of heartbeats left in the grace period of the removed servers.
  private var removalPatience: Int
  /// The former members whose grace period has ended. A later change does not renew it: such a server has probably
  /// missed its removal, and its reply would depose the leader with the term that it has reached since.
  private var abandoned: ServerSet = []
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

  /// Returns the other servers that the leader replicates to: those that need the log, voters or not (§6).
  ///
  /// A server that is being added needs the log for as long as `catchUp` exists, even after catch-up has succeeded or
  /// failed. Unlike in the paper, every former member that `history` still records also needs it, until it is
  /// `abandoned`.
  public func recipients(_ history: ConfigurationHistory) -> ServerSet {
    // hole 5.9: return history.current.members.subtracting([leader])
    var recipients = history.current.members
    // Servers that are catching up are not voters yet, and may not be in any configuration.
    if let catchUp { recipients.formUnion(catchUp.learners) }
    // A removed server stops starting elections once the log tells it that its removal is committed. It may already
    // have been shut down, so the leader does not try forever.
    recipients.formUnion(history.removed.subtracting(abandoned))
    return recipients.subtracting([leader])
    // end of hole 5.9
  }

  // MARK: Membership changes

  /// Returns the reason that no change can safely start now, or nil if one can (thesis §4.1 and its erratum).
  ///
  /// The quorums of any two configurations that can be in use at the same time must overlap. A configuration can be in
  /// use without being in this leader's log, and a change can be under way without being in any log. The rule is the
  /// same for both methods, and `.tooEarly` takes precedence over `.anotherChange`.
  private func reasonToWait(_ history: ConfigurationHistory, _ log: Log) -> ChangeAnswer.Refusal? {
    // hole 5.10: return .tooEarly
    // An earlier leader may have appended a configuration that is missing from this log. Its majorities and those of a
    // second single-server change need not overlap (the 2015 bug). Once an entry from this term is committed, no server
    // can be elected under that configuration.
    guard log.hasCommitted(in: term) else { return .tooEarly }
    // A change is in progress from its catch-up until C_new is committed. The log reveals one that another leader
    // started.
    guard catchUp == nil, !history.current.isJoint, history.isCommitted(log) else { return .anotherChange }
    return nil
    // end of hole 5.10
  }

  /// Returns the reason to refuse `change`, or nil if the leader can start it (§6). Only voters are compared, so a
  /// learner can be added, and `.setLearners` changes nothing.
  public func refusal(
    of change: MembershipChange, _ history: ConfigurationHistory, _ log: Log
  ) -> ChangeAnswer.Refusal? {
    if let reason = reasonToWait(history, log) { return reason }
    let current = history.current
    switch change {
    case .add(let id) where current.voters.contains(id): return .alreadyMember(id)
    case .remove(let id) where !current.voters.contains(id): return .notMember(id)
    default: break
    }
    let target = current.voters(after: change)
    guard !target.isEmpty else { return .noVoterLeft }
    guard target != current.voters else { return .unchanged }
    // Replacing one server with another keeps the size but counts as two changes: the majorities may not overlap.
    let isSingle = target.symmetricDifference(current.voters).count == 1
    return isSingle || settings.membership.method == .jointConsensus ? nil : .moreThanOne
  }

  /// Starts a change that `refusal` allows, on behalf of an administrator (thesis §4.2.1).
  ///
  /// Afterward the change is in its catch-up phase, even if it adds no voter. Every server that is to become a voter is
  /// a follower about whose log the leader assumes nothing. The other followers are unaffected.
  public mutating func begin(_ change: MembershipChange, _ history: ConfigurationHistory, _ log: Log) {
    // hole 5.11
    let target = history.current.voters(after: change)
    let new = target.subtracting(history.current.voters)
    // A server that was removed recently may still be a follower, and may have lost its disk since. Its old match index
    // would let it pass for caught up. Dropping it here makes `updateFollowers` start it afresh.
    replication.setFollowers(replication.servers.subtracting(new), after: log.last)
    // The goal is the end of the log, not the commit index, because a new voter needs the uncommitted entries too.
    catchUp = CatchUp(of: new, for: target, upTo: log.last.index, settings: settings)
    isAwaited = true
    updateFollowers(history, log)
    // end of hole 5.11
  }

  /// Returns the leader's next step, or nil if none is due (§6, Figure 11; thesis §4.1). The server executes the step
  /// and then asks again.
  ///
  /// The steps take a change from the verdict of its catch-up to its end, and also finish a change that this leader
  /// inherited. They follow `settings.membership.method` however few servers change, and keep `Configuration.learners`.
  /// A waiting administrator learns the outcome from this leader, once, as soon as the change has failed or is
  /// complete.
  public func nextStep(_ history: ConfigurationHistory, _ log: Log) -> ChangeStep? {
    // hole 5.12: return nil
    // Nothing is in the log during catch-up, so aborting leaves nothing to undo.
    if case .failed(let servers) = catchUp?.verdict { return .announce(.notCaughtUp(servers)) }
    if let catchUp, catchUp.verdict == .ready {
      let current = history.current
      let target = catchUp.target
      switch settings.membership.method {
      // Servers switch configurations at different times. Every quorum of C_old,new contains a majority of each group,
      // so it overlaps every quorum of a server that still uses C_old, and later of one that already uses C_new.
      case .jointConsensus: return .append(Configuration(groups: [current.voters, target], learners: current.learners))
      // If only one voter differs, every old majority already overlaps every new one.
      case .singleServer: return .append(Configuration(voters: target, learners: current.learners))
      }
    }
    // From here on, the log determines the steps. A committed C_old,new is not the end of the change.
    let step = history.nextStep(of: leader, in: term, log)
    if case .append = step { return step }
    // The outcome comes before stepping down, which would report the change as undecided.
    let isDone = isAwaited && catchUp == nil && history.isCommitted(log)
    return isDone ? .announce(.done(history.current)) : step
    // end of hole 5.12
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
    abandoned = removalPatience == 0 ? history.removed : abandoned.intersection(history.removed)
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

  /// Keeps `catchUp` informed after `replication` has handled a reply from `follower`, which may be any server (thesis
  /// §4.2.1). Only what a new server has acknowledged counts. It has zero snapshot bytes unless it is receiving a
  /// snapshot. `last` is the leader's last log index.
  private mutating func noteProgress(of follower: ServerID, last: Index) {
    // hole 5.13
    guard catchUp?.learners.contains(follower) == true else { return }
    guard let progress = replication.followers.first(where: { $0.follower == follower }) else { return }
    // The match index stands still during a snapshot transfer, which can take longer than a progress window.
    let bytes = replication.outgoing.first { $0.follower == follower }?.offset ?? 0
    catchUp?.receivedReply(from: follower, matchIndex: progress.matchIndex, snapshotBytes: bytes, last: last)
    // end of hole 5.13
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
