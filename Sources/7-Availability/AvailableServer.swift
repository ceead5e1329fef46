import LeaderElection
import LogReplication
import Membership
import Snapshots
import Vocabulary

/// Lesson 7's server: its leader stays as long as it can lead, goes when it cannot, and hands over when it is asked to.
///
/// It does all that lesson 5's server does. New are the question before an election (`PreCandidacy`), the leader's look
/// at its followers (`QuorumCheck`), the way from one leader to the next (`LeadershipTransfer`), learners that come and
/// go, and a limit of what is not committed (`UncommittedSize`).
public struct AvailableServer: LeadershipTransferring {
  private var elector: Elector
  private var log: Log
  private var snapshots: SnapshotStore
  private var trigger: SnapshotTrigger
  private var history: ConfigurationHistory
  private var stickiness: LeaderStickiness
  private var preCandidacy = PreCandidacy()
  /// Everything that exists only while the server leads.
  private var tenure: Tenure?
  private let settings: Settings

  // MARK: Start

  /// Starts a server, for the first time or again, with the configuration that the log says; if the log says none, with
  /// the snapshot's; without a snapshot, with `configuration`, which is `.none` for a server that is yet to be added.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (AvailableServer, [Effect]) {
    let kept = disk.kept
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

  /// The configuration that is in force before the first entry of the log.
  private static func initial(_ configuration: Configuration, _ kept: PersistentState) -> Configuration {
    kept.snapshot?.metadata.configuration ?? configuration
  }

  /// What the host keeps: the term, the vote, the snapshot, and the entries after it.
  public var persistent: PersistentState {
    PersistentState(
      term: elector.term, vote: elector.election.vote, snapshot: snapshots.latest, entries: log.entries)
  }

  /// What Figure 2 says about the server.
  public var status: Status {
    Status(
      term: elector.term, vote: elector.election.vote, role: elector.election.role, last: log.last,
      commitIndex: log.commitIndex, followers: tenure?.leadership.replication.status ?? [])
  }

  /// The position before the first entry that the server still holds.
  public var base: LogPosition { log.base }

  /// The configuration that is in force.
  public var configuration: Configuration { history.current }

  /// Its index in the log.
  public var configurationIndex: Index { max(history.index, log.base.index) }

  /// What the server shows of its cluster's membership.
  public var membership: MembershipStatus? {
    MembershipStatus(
      configuration: configuration, index: configurationIndex, isSticky: stickiness.isActive || elector.isLeader)
  }

  // MARK: Events

  /// Handles a message. Its term comes first, whatever it is (§5.1), unless the server does not admit it.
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
    case .preVote(let question): receivePreVote(question, from: sender, into: &effects)
    case .preVoteReply(let reply): receivePreVoteReply(reply, from: sender, into: &effects)
    case .timeoutNow(let request): receiveTimeoutNow(request, from: sender, into: &effects)
    // Everything else is for later lessons.
    default: break
    }
    advance(into: &effects)
    return effects.list
  }

  /// Whether the server handles a message at all. A sticky server ignores RequestVote (`LeaderStickiness`) and PreVote,
  /// but not the candidate that its own leader has asked to succeed it. A server without a cluster and without an entry
  /// ignores all three: it may have lost its disk, and a vote with it.
  private func admits(_ message: Message) -> Bool {
    // hole 7.16: return true
    let isBlank = configuration == .none && log.last == .origin
    switch message {
    case .requestVote, .preVote: return !isBlank && !stickiness.isActive && !elector.isLeader
    case .requestVoteInTransfer: return !isBlank
    default: return true
    }
    // end of hole 7.16
  }

  /// Asks for an election, if the server may; sends the next heartbeats; ends leader stickiness; looks whether a quorum
  /// replies; or gives up a leadership transfer.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    var effects = Effects()
    switch timer {
    case .election where history.mayStartElection(elector.id, committed: log.commitIndex):
      becomePreCandidate(into: &effects)
    case .heartbeat where elector.isLeader:
      elector.restartHeartbeatTimer(into: &effects)
      tenure?.leadership.sendHeartbeats(history, log, into: &effects)
    case .stickiness: stickiness.timerFired()
    case .quorumCheck where elector.isLeader: checkQuorum(into: &effects)
    case .transfer: giveUpTransfer(into: &effects)
    default: break
    }
    advance(into: &effects)
    return effects.list
  }

  /// Appends a command to the log, if the server leads and has no reason to postpone it, and replicates it at once.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    guard elector.isLeader else { return (.refused(leader: elector.election.role.followed), []) }
    let entry = Entry(term: elector.term, .command(command))
    if let reason = tenure?.postponement(of: entry, settings.availability) { return (.postponed(reason), []) }
    var effects = Effects()
    let position = log.append(entry)
    tenure?.leadership.replicate(&log, history, into: &effects)
    advance(into: &effects)
    return (.accepted(at: position), effects.list)
  }

  /// Discards the log up to an entry, of which the state machine has taken a snapshot.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    if tenure?.leadership.replication.delaysCompaction(of: log) == true { return (.postponed, []) }
    let configuration = history.configuration(at: index)
    let answer = snapshots.compact(&log, through: index, data, configuration: configuration)
    if case .done = answer { beginHistoryAfterSnapshot() }
    return (answer, [])
  }

  /// Handles an administrator's membership change request.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    guard elector.isLeader else { return (.refused(.notLeader(elector.election.role.followed)), []) }
    if let refusal = tenure?.refusal(of: change, history, log) { return (.refused(refusal), []) }
    var effects = Effects()
    tenure?.leadership.begin(change, history, log)
    if case .setLearners(let learners) = change {
      append(configuration.changingLearners(to: learners), into: &effects)
    }
    advance(into: &effects)
    return (.accepted, effects.list)
  }

  /// Handles an administrator's request to transfer the leadership. Without a target the leader chooses one
  /// (`Tenure.successor`); if it finds none the answer is `noCandidate`, whatever else is the case. The transfer timer
  /// runs for the maximum election timeout.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    // hole 7.20: return (.refused(.notLeader(nil)), [])
    guard let tenure else { return (.refused(.notLeader(elector.election.role.followed)), []) }
    guard let target = target ?? tenure.successor(in: configuration) else { return (.refused(.noCandidate), []) }
    if let refusal = tenure.refusal(ofTransferTo: target, history, log) { return (.refused(refusal), []) }
    var effects = Effects()
    self.tenure?.transfer = LeadershipTransfer(to: target)
    effects.arm(.transfer, settings.election.timeout.upperBound)
    self.tenure?.requestElection(log, into: &effects)
    return (.accepted(to: target), effects.list)
    // end of hole 7.20
  }

  /// Declares these servers to be the cluster: in a new term that has no leader, and then starts an election in the
  /// next. While there is a leader, the cluster has not lost its majority, and `change` is the way.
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

  /// Does what follows from an event, whatever it was.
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

  /// Asks whether a quorum would vote for this server, which has waited for its leader in vain and knows none any more.
  /// The election timer restarts: when it runs out, the server asks again. If its term is contested
  /// (`PreCandidacy.isContested`), the server starts the election without asking.
  private mutating func becomePreCandidate(into effects: inout Effects) {
    // hole 7.18
    guard !preCandidacy.isContested(elector.election) else {
      return elector.startElection(in: configuration, last: log.last, into: &effects)
    }
    elector.stepDown(into: &effects)
    preCandidacy.ask(elector.election, last: log.last, in: configuration, into: &effects)
    startElectionIfSupported(into: &effects)
    // end of hole 7.18
  }

  /// Says whether this server would vote for a pre-candidate. Nothing else changes.
  private func receivePreVote(_ question: PreVote, from candidate: ServerID, into effects: inout Effects) {
    // hole 7.17
    let granted = PreCandidacy.grants(question, in: elector.term, last: log.last)
    effects.send(.preVoteReply(question.reply(granted: granted, in: elector.term)), to: candidate)
    // end of hole 7.17
  }

  /// Counts a reply to this server's question.
  private mutating func receivePreVoteReply(
    _ reply: PreVote.Reply, from voter: ServerID, into effects: inout Effects
  ) {
    preCandidacy.receive(reply, from: voter, elector.election)
    startElectionIfSupported(into: &effects)
  }

  /// Starts the election that a quorum would have this server win. It begins with no vote but its own.
  private mutating func startElectionIfSupported(into effects: inout Effects) {
    guard preCandidacy.hasSucceeded(elector.election, in: configuration) else { return }
    elector.startElection(in: configuration, last: log.last, into: &effects)
  }

  /// Starts an election at once, if the leader that this server follows asks for it. The question is skipped:
  /// sticky servers would ignore it.
  private mutating func receiveTimeoutNow(
    _ request: TimeoutNow, from leader: ServerID, into effects: inout Effects
  ) {
    // hole 7.21
    guard request.term == elector.term, elector.election.role == .follower(of: leader),
      history.mayStartElection(elector.id, committed: log.commitIndex)
    else { return }
    var election = Effects()
    elector.startElection(in: configuration, last: log.last, into: &election)
    effects.append(transferElection: election)
    // end of hole 7.21
  }

  // MARK: Leading

  /// Takes up a leadership after an election is won, and ends it after the server has stepped down.
  ///
  /// The first leader of a cluster begins with the configuration that it was started with, instead of a no-op:
  /// servers that are added later were not started with it.
  private mutating func updateLeadership(into effects: inout Effects) {
    guard elector.isLeader else {
      if tenure?.leadership.isAwaited == true { effects.append(.announce(.undecided)) }
      if let transfer = tenure?.transfer { effects.append(.reportTransfer(.steppedDown(for: transfer.target))) }
      tenure = nil
      return
    }
    guard case nil = tenure else { return }
    tenure = Tenure(Leadership(by: elector.id, in: elector.term, history, log, settings: settings), log)
    effects.arm(.quorumCheck, settings.election.timeout.upperBound)
    if configurationIndex == .zero {
      return append(configuration, into: &effects)
    }
    log.append(Entry(term: elector.term, .noop))
    tenure?.leadership.replicate(&log, history, into: &effects)
  }

  /// Takes a step of a membership change.
  private mutating func take(_ step: ChangeStep, into effects: inout Effects) {
    switch step {
    case .append(let configuration): append(configuration, into: &effects)
    case .announce(let outcome):
      effects.append(.announce(outcome))
      tenure?.leadership.announced()
    case .stepDown:
      // The best successor need not wait for its election timer.
      if let successor = tenure?.successor(in: configuration) {
        effects.send(.timeoutNow(TimeoutNow(term: elector.term)), to: successor)
      }
      elector.stepDown(into: &effects)
      updateLeadership(into: &effects)
    }
  }

  /// Appends a configuration, which is in force at once, for its own entry too (§6).
  private mutating func append(_ configuration: Configuration, into effects: inout Effects) {
    let position = log.append(Entry(term: elector.term, .configuration(configuration)))
    history.update(from: log, after: position.index.advanced(by: -1))
    tenure?.leadership.appendedConfiguration()
    tenure?.leadership.replicate(&log, history, into: &effects)
  }

  /// Looks whether a quorum has replied since the last time. If none has, another server may lead by now, or has to.
  private mutating func checkQuorum(into effects: inout Effects) {
    // hole 7.19
    if tenure?.quorumCheck.endPeriod(of: elector.id, in: history.current) == true {
      effects.arm(.quorumCheck, settings.election.timeout.upperBound)
    } else {
      elector.stepDown(into: &effects)
    }
    // end of hole 7.19
  }

  /// Leads on, because the target of the transfer has not taken over in time.
  private mutating func giveUpTransfer(into effects: inout Effects) {
    // hole 7.22
    guard let transfer = tenure?.transfer else { return }
    tenure?.transfer = nil
    effects.append(.reportTransfer(.givenUp(transfer.target)))
    // end of hole 7.22
  }

  // MARK: Following

  /// Stores the entries of the leader of its own term. A snapshot may have replaced some of them. The configurations
  /// among the others are in force at once.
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

  /// Takes a chunk of a snapshot from the leader of its own term (Figure 13).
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
