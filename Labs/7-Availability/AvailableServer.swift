import Holes
import LeaderElection
import LogReplication
import Membership
import Snapshots
import Vocabulary

/// Lesson 7's server, which keeps the cluster available through network faults and planned maintenance.
///
/// It extends lesson 5's server with PreVote (`PreCandidacy`), CheckQuorum (`QuorumCheck`), leadership transfer
/// (`LeadershipTransfer`), adding and removing learners, and a limit on uncommitted bytes (`UncommittedSize`).
public struct AvailableServer: LeadershipTransferring {
  private var elector: Elector
  private var log: Log
  private var snapshots: SnapshotStore
  private var trigger: SnapshotTrigger
  private var history: ConfigurationHistory
  private var stickiness: LeaderStickiness
  private var preCandidacy = PreCandidacy()
  /// The leader's state, or nil if this server is not the leader.
  private var tenure: LeaderState?
  private let settings: Settings

  // MARK: Start

  /// Starts or restarts a server. It uses the latest configuration in its log, or else the one in its snapshot, or else
  /// `configuration`. Pass `.none` for a server that has not been added to a cluster yet.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (AvailableServer, [Effect]) {
    let kept = disk.savedState
    let log = Log(kept.entries, after: kept.base)
    var server = AvailableServer(
      elector: Elector(id, recovering: kept, settings: settings.election), log: log,
      snapshots: SnapshotStore(kept.snapshot),
      trigger: SnapshotTrigger(interval: settings.snapshots.interval, after: kept.base.index),
      history: ConfigurationHistory(initial(configuration, kept), log),
      stickiness: LeaderStickiness(settings.election), settings: settings)
    var effects = Effects()
    if let snapshot = kept.snapshot { effects.append(.restore(snapshot)) }
    server.elector.start(in: server.configuration, last: log.last, into: &effects)
    server.advance(into: &effects)
    return (server, effects.list)
  }

  /// Returns the configuration in effect before the log's first entry. A snapshot takes precedence over the argument.
  private static func initial(_ configuration: Configuration, _ kept: PersistentState) -> Configuration {
    kept.snapshot?.metadata.configuration ?? configuration
  }

  /// The state that must survive a crash: the term, the vote, the latest snapshot and the entries after it.
  public var persistent: PersistentState {
    PersistentState(
      term: elector.term, vote: elector.election.vote, snapshot: snapshots.latest, entries: log.entries)
  }

  /// The server's current state, as defined in Figure 2.
  public var status: Status {
    Status(
      term: elector.term, vote: elector.election.vote, role: elector.election.role, last: log.last,
      commitIndex: log.commitIndex, followers: tenure?.leadership.replication.status ?? [])
  }

  /// The log position just before the first entry that has not been compacted.
  public var base: LogPosition { log.base }

  /// The current configuration: the latest one in the log, whether or not it is committed.
  public var configuration: Configuration { history.current }

  /// The log index of the current configuration, or the index of `base` if the log contains no configuration.
  public var configurationIndex: Index { max(history.index, log.base.index) }

  /// The current configuration, its index, and whether the server is sticky.
  public var membership: MembershipStatus? {
    MembershipStatus(
      configuration: configuration, index: configurationIndex, isSticky: stickiness.isActive || elector.isLeader)
  }

  // MARK: Events

  /// Handles a message. Unless `admits` rejects the message, the server first adopts its term if that is newer (§5.1).
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    guard admits(message) else { return [] }
    var effects = Effects()
    elector.observe(message.term, into: &effects)
    switch message {
    case .requestVote(let request), .requestVoteInTransfer(let request):
      elector.receiveRequestVote(request, from: sender, last: log.last, into: &effects)
      preCandidacy.observe(request, elector.election, last: log.last)
    case .requestVoteReply(let reply):
      elector.receiveRequestVoteReply(reply, from: sender, in: configuration, into: &effects)
    case .appendEntries(let request): receiveAppendEntries(request, from: sender, into: &effects)
    case .appendEntriesReply(let reply):
      tenure?.leadership.receive(reply, from: sender, &log, history, snapshots.latest, into: &effects)
      tenure?.receivedReply(of: reply.term, from: sender, log, into: &effects)
    case .installSnapshot(let chunk): receiveInstallSnapshot(chunk, from: sender, into: &effects)
    case .installSnapshotReply(let reply):
      tenure?.leadership.receive(reply, from: sender, &log, history, snapshots.latest, into: &effects)
      tenure?.receivedReply(of: reply.term, from: sender, log, into: &effects)
    case .preVote, .preVoteReply: receivePreVoteMessage(message, from: sender, into: &effects)
    case .timeoutNow(let request): receiveTimeoutNow(request, from: sender, into: &effects)
    // Later lessons handle the other messages.
    default: break
    }
    advance(into: &effects)
    return effects.list
  }

  /// Returns false if the server must ignore `message` entirely, including its term. There are two such cases. First,
  /// no candidate or pre-candidate may disrupt a working leader, except in a transfer (thesis §4.2.3, §9.6). Second, as
  /// in lesson 5, a server with no configuration and an empty log answers no candidate or pre-candidate at all,
  /// because it may have lost its disk.
  private func admits(_ message: Message) -> Bool {
    return hole("7.16", true)
  }

  /// Handles an expired timer. Depending on the timer, the server starts a PreVote round, sends heartbeats, ends
  /// stickiness, runs CheckQuorum, or aborts a leadership transfer.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    var effects = Effects()
    switch timer {
    case .election where history.mayStartElection(elector.id, committed: log.commitIndex):
      becomePreCandidate(into: &effects)
    case .heartbeat where elector.isLeader:
      elector.restartHeartbeatTimer(into: &effects)
      tenure?.leadership.sendHeartbeats(history, log, into: &effects)
      if !configuration.voters.contains(elector.id) { tenure?.timeWithoutVote += settings.election.heartbeatInterval }
    case .stickiness: stickiness.timerFired()
    case .quorumCheck where elector.isLeader: checkQuorum(into: &effects)
    case .transfer: giveUpTransfer(into: &effects)
    default: break
    }
    advance(into: &effects)
    return effects.list
  }

  /// Appends a command to the log and starts replicating it. Only the leader accepts commands, and it may postpone them
  /// (`LeaderState.handover` and `postponement`).
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    guard elector.isLeader else { return (.refused(leader: elector.election.role.followed), []) }
    if let reason = tenure?.handover(in: configuration, settings.election) { return (.postponed(reason), []) }
    let entry = Entry(term: elector.term, .command(command))
    if let reason = tenure?.postponement(of: entry, settings.availability) { return (.postponed(reason), []) }
    var effects = Effects()
    let position = log.append(entry)
    tenure?.leadership.replicate(&log, history, into: &effects)
    advance(into: &effects)
    return (.accepted(at: position), effects.list)
  }

  /// Compacts the log through `index`. `data` is the state machine's snapshot at that index.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    if tenure?.leadership.replication.delaysCompaction(of: log) == true { return (.postponed, []) }
    let configuration = history.configuration(at: index)
    let answer = snapshots.compact(&log, through: index, data, configuration: configuration)
    if case .done = answer { beginHistoryAfterSnapshot() }
    return (answer, [])
  }

  /// Handles an administrator's request to change the membership. Besides the reasons in `LeaderState.refusal`, the
  /// leader refuses a change that would leave too few active voters for a quorum.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    guard elector.isLeader else { return (.refused(.notLeader(elector.election.role.followed)), []) }
    if let refusal = tenure?.refusal(of: change, history, log) { return (.refused(refusal), []) }
    let active = tenure?.quorumCheck.recentlyActive.union([elector.id]) ?? []
    guard configuration.hasActiveQuorum(after: change, active: active) else { return (.refused(.noVoterLeft), []) }
    var effects = Effects()
    tenure?.leadership.begin(change, history, log)
    if case .setLearners(let learners) = change {
      append(configuration.changingLearners(to: learners), into: &effects)
    }
    advance(into: &effects)
    return (.accepted, effects.list)
  }

  /// Handles an administrator's request to transfer leadership to `target`, or to the best successor if that is nil.
  ///
  /// The administrator gets the outcome of an accepted transfer within the maximum election timeout. The target starts
  /// its election at the earliest moment at which it is known to be ready, and never sooner (thesis §3.10).
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    guard let tenure else { return (.refused(.notLeader(elector.election.role.followed)), []) }
    guard let target = target ?? tenure.successor(in: configuration) else { return (.refused(.noCandidate), []) }
    if let refusal = tenure.refusal(ofTransferTo: target, history, log) { return (.refused(refusal), []) }
    return hole("7.20", (.refused(.noCandidate), []))
  }

  /// Forces the cluster's voters to be `voters`, as a last resort after a majority is permanently lost.
  ///
  /// The server appends the new configuration in the next term and starts an election for the term after that. It
  /// refuses while it is the leader or hears from one, because the cluster then still has a majority and can use
  /// `change`.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) {
    guard voters.contains(elector.id) else { return (.refused(.notMember(elector.id)), []) }
    guard !elector.isLeader, !stickiness.isActive else { return (.refused(.leaderIsAlive), []) }
    var effects = Effects()
    elector.observe(elector.term.next, into: &effects)
    updateLeadership(into: &effects)
    append(Configuration(voters: voters), into: &effects)
    elector.startElection(in: configuration, last: log.last, into: &effects)
    advance(into: &effects)
    return (.accepted, effects.list)
  }

  /// Runs after an event: updates the leader state, takes any membership steps that are due, and requests a snapshot if
  /// one is needed.
  private mutating func advance(into effects: inout Effects) {
    updateLeadership(into: &effects)
    while let step = tenure?.leadership.nextStep(history, log) { take(step, into: &effects) }
    tenure?.uncommitted.update(from: log)
    snapshots.dropObsoleteChunks(in: elector.term, log)
    if trigger.becomesDue(with: log, latestSize: snapshots.latest?.data.count ?? 0) {
      effects.append(.takeSnapshot(through: log.commitIndex))
    }
  }

  // MARK: Elections

  /// Handles an election timeout (thesis §9.6). The server starts an election as soon as a quorum would vote for it,
  /// and keeps trying until then, as a follower that knows no leader; `Elector.stepDown` works in any role. If the term
  /// is contested when the timer expires, the server skips PreVote.
  private mutating func becomePreCandidate(into effects: inout Effects) {
    hole("7.18")
  }

  /// Handles a PreVote request or reply (thesis §9.6). Every admitted request is answered, and leaves this server as it
  /// was. A pre-candidate starts an ordinary election as soon as a quorum would vote for it, and keeps its term until
  /// then.
  private mutating func receivePreVoteMessage(_ message: Message, from sender: ServerID, into effects: inout Effects) {
    hole("7.17")
  }

  /// Handles TimeoutNow, which acts like an election timeout, except that neither PreVote nor stickiness can delay the
  /// election (thesis §3.10).
  ///
  /// The request can be delayed or duplicated, and the membership may have changed since it was sent. It must lead to
  /// at most one election, and only to one that the leader of this server's current term has asked for.
  private mutating func receiveTimeoutNow(
    _ request: TimeoutNow, from leader: ServerID, into effects: inout Effects
  ) {
    hole("7.21")
  }

  // MARK: Leading

  /// Creates the leader state when the server has won an election, and discards it when the server has stepped down.
  ///
  /// A new leader normally appends a no-op. The cluster's first leader appends its initial configuration instead,
  /// because servers that join later can learn that configuration only from the log.
  private mutating func updateLeadership(into effects: inout Effects) {
    guard elector.isLeader else {
      tenure?.reportEnd(into: &effects)
      tenure = nil
      return
    }
    guard case nil = tenure else { return }
    tenure = LeaderState(Leadership(by: elector.id, in: elector.term, history, log, settings: settings), log)
    effects.arm(.quorumCheck, settings.election.timeout.upperBound)
    if configurationIndex == .zero {
      return append(configuration, into: &effects)
    }
    log.append(Entry(term: elector.term, .noop))
    tenure?.leadership.replicate(&log, history, into: &effects)
  }

  /// Executes one step of a membership change.
  private mutating func take(_ step: ChangeStep, into effects: inout Effects) {
    switch step {
    case .append(let configuration): append(configuration, into: &effects)
    case .announce(let outcome):
      effects.append(.announce(outcome))
      tenure?.leadership.announced()
    case .stepDown:
      tenure?.resign(from: configuration, into: &effects)
      elector.stepDown(into: &effects)
      updateLeadership(into: &effects)
    }
  }

  /// Appends a configuration. It takes effect immediately, so it also determines the quorum for its own entry (§6).
  private mutating func append(_ configuration: Configuration, into effects: inout Effects) {
    let position = log.append(Entry(term: elector.term, .configuration(configuration)))
    history.update(from: log, after: position.index.advanced(by: -1))
    tenure?.leadership.appendedConfiguration()
    tenure?.leadership.replicate(&log, history, into: &effects)
  }

  /// Ends a CheckQuorum period (thesis §6.2). Every period lasts for the maximum election timeout.
  ///
  /// A leader that cannot commit must stop standing in the way of a successor, and must not disturb that successor when
  /// it reconnects. Any other leader stays, but can lose its quorum later.
  private mutating func checkQuorum(into effects: inout Effects) {
    hole("7.19")
  }

  /// Handles the transfer timer (thesis §3.10). Afterward no transfer is in progress, and every accepted one has had
  /// exactly one `.reportTransfer`. An aborted transfer has no other effect on the leader.
  private mutating func giveUpTransfer(into effects: inout Effects) {
    hole("7.22")
  }

  // MARK: Following

  /// Handles AppendEntries as in lesson 4, with two additions. A request from the current leader makes the server
  /// sticky, even if the logs conflict. If the logs match, the server also updates `history` for the entries after the
  /// request's previous position. That position may be before `log.base`.
  private mutating func receiveAppendEntries(
    _ request: AppendEntries, from leader: ServerID, into effects: inout Effects
  ) {
    var outcome = AppendEntries.Reply.Outcome.refused
    if elector.follow(leader, in: request.term, into: &effects) {
      stickiness.receivedFromLeader(into: &effects)
      outcome = log.receive(request.trimmed(to: log.base), into: &effects)
      if case .matched = outcome { history.update(from: log, after: max(request.previous.index, log.base.index)) }
    }
    effects.send(.appendEntriesReply(request.reply(outcome, in: elector.term)), to: leader)
  }

  /// Handles a snapshot chunk as in lesson 4 (Figure 13), with two additions. A chunk from the current leader makes the
  /// server sticky. If the chunk completes a snapshot and the log's base changes as a result, the server updates
  /// `history` to start from that snapshot.
  private mutating func receiveInstallSnapshot(
    _ chunk: InstallSnapshot, from leader: ServerID, into effects: inout Effects
  ) {
    var outcome = InstallSnapshot.Reply.Outcome.refused
    if elector.follow(leader, in: chunk.term, into: &effects) {
      stickiness.receivedFromLeader(into: &effects)
      let base = log.base
      outcome = snapshots.receive(chunk, &log, into: &effects)
      if log.base != base { beginHistoryAfterSnapshot() }
    }
    effects.send(.installSnapshotReply(chunk.reply(outcome, in: elector.term)), to: leader)
  }

  private mutating func beginHistoryAfterSnapshot() {
    if let snapshot = snapshots.latest { history.begin(after: snapshot.metadata, log) }
  }
}
