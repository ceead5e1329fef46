import LeaderElection
import LogReplication
import Snapshots
import Vocabulary

/// Lesson 5's server, which supports adding and removing servers while the cluster runs (§6).
///
/// Elections, replication and compaction work as in lesson 4, but use the latest configuration in the log. This server
/// adds membership changes, and leader stickiness to keep removed servers from disrupting the cluster.
///
/// In a membership change, the new servers first catch up on the log (`CatchUp`). The leader then appends C_old,new,
/// under which elections and commits require a majority of the old voters *and* a majority of the new voters. Once that
/// entry is committed, the leader appends C_new, which requires only a majority of the new voters. Once C_new is
/// committed, the removed servers can be shut down, and the leader steps down if it is one of them.
public struct ReconfigurableServer: Reconfigurable {
  private var elector: Elector
  private var log: Log
  private var snapshots: SnapshotStore
  private var trigger: SnapshotTrigger
  private var history: ConfigurationHistory
  private var stickiness: LeaderStickiness
  /// The leader's state, or nil if this server is not the leader.
  private var leadership: Leadership?
  private let settings: Settings

  // MARK: Start

  /// Starts or restarts a server. It uses the latest configuration in its log, or else the one in its snapshot, or else
  /// `configuration`. Pass `.none` for a server that has not been added to a cluster yet.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ReconfigurableServer, [Effect]) {
    let kept = disk.savedState
    let log = Log(kept.entries, after: kept.base)
    var server = ReconfigurableServer(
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
    // hole 5.14: return configuration
    kept.snapshot?.metadata.configuration ?? configuration
    // end of hole 5.14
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
      commitIndex: log.commitIndex, followers: leadership?.replication.status ?? [])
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
    case .requestVote(let request):
      elector.receiveRequestVote(request, from: sender, last: log.last, into: &effects)
    case .requestVoteReply(let reply):
      elector.receiveRequestVoteReply(reply, from: sender, in: configuration, into: &effects)
    case .appendEntries(let request): receiveAppendEntries(request, from: sender, into: &effects)
    case .appendEntriesReply(let reply):
      leadership?.receive(reply, from: sender, &log, history, snapshots.latest, into: &effects)
    case .installSnapshot(let chunk): receiveInstallSnapshot(chunk, from: sender, into: &effects)
    case .installSnapshotReply(let reply):
      leadership?.receive(reply, from: sender, &log, history, snapshots.latest, into: &effects)
    // Later lessons handle the other messages.
    default: break
    }
    advance(into: &effects)
    return effects.list
  }

  /// Returns false if the server must ignore `message` entirely, including its term. Only RequestVote is ever ignored.
  ///
  /// Leaders and sticky servers ignore it (`LeaderStickiness`). So does a server with no configuration and an empty
  /// log, because it may have lost its disk and forgotten an earlier vote.
  private func admits(_ message: Message) -> Bool {
    // hole 5.15: return true
    guard case .requestVote = message else { return true }
    let isBlank = configuration == .none && log.last == .origin
    return !isBlank && !stickiness.isActive && !elector.isLeader
    // end of hole 5.15
  }

  /// Handles an expired timer. On an election timeout, the server starts an election if
  /// `ConfigurationHistory.mayStartElection` allows it; otherwise it does not even rearm the timer. When the heartbeat
  /// timer expires, a leader restarts it and sends heartbeats. When the stickiness timer expires, the server stops
  /// being sticky.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    var effects = Effects()
    // hole 5.16
    switch timer {
    case .election where history.mayStartElection(elector.id, committed: log.commitIndex):
      elector.startElection(in: configuration, last: log.last, into: &effects)
    case .heartbeat where elector.isLeader:
      elector.restartHeartbeatTimer(into: &effects)
      leadership?.sendHeartbeats(history, log, into: &effects)
    case .stickiness: stickiness.timerFired()
    default: break
    }
    // end of hole 5.16
    advance(into: &effects)
    return effects.list
  }

  /// Appends a command to the log and starts replicating it. Only the leader accepts commands.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    guard elector.isLeader else { return (.refused(leader: elector.election.role.followed), []) }
    var effects = Effects()
    let position = log.append(Entry(term: elector.term, .command(command)))
    leadership?.replicate(&log, history, into: &effects)
    advance(into: &effects)
    return (.accepted(at: position), effects.list)
  }

  /// Compacts the log through `index`. `data` is the state machine's snapshot at that index.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    if leadership?.replication.delaysCompaction(of: log) == true { return (.postponed, []) }
    let configuration = history.configuration(at: index)
    let answer = snapshots.compact(&log, through: index, data, configuration: configuration)
    if case .done = answer { beginHistoryAfterSnapshot() }
    return (answer, [])
  }

  /// Handles an administrator's request to change the membership.
  ///
  /// A server that is not the leader refuses with `.notLeader` and names the leader it follows, if any. The leader
  /// either refuses (`Leadership.refusal`) or starts the change and immediately takes any steps that are due.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    // hole 5.17: return (.refused(.notLeader(nil)), [])
    guard elector.isLeader else { return (.refused(.notLeader(elector.election.role.followed)), []) }
    if let refusal = leadership?.refusal(of: change, history, log) { return (.refused(refusal), []) }
    var effects = Effects()
    leadership?.begin(change, history, log)
    advance(into: &effects)
    return (.accepted, effects.list)
    // end of hole 5.17
  }

  /// Forces the cluster's voters to be `voters`, as a last resort after a majority is permanently lost.
  ///
  /// The server refuses with `.notMember` if it is not in `voters`. Otherwise it accepts: it moves to the next term,
  /// discards any leader state (`updateLeadership`), appends the new configuration in that term, and starts an election
  /// for the term after that. The configuration has no learners. If the server is the only voter, it takes over as
  /// leader before this call returns (`advance`).
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) {
    // hole 5.18: return (.refused(.noVoterLeft), [])
    guard voters.contains(elector.id) else { return (.refused(.notMember(elector.id)), []) }
    var effects = Effects()
    elector.observe(elector.term.next, into: &effects)
    updateLeadership(into: &effects)
    append(Configuration(voters: voters), into: &effects)
    elector.startElection(in: configuration, last: log.last, into: &effects)
    advance(into: &effects)
    return (.accepted, effects.list)
    // end of hole 5.18
  }

  /// Runs after an event: updates the leader state, takes any membership steps that are due, and requests a snapshot if
  /// one is needed.
  private mutating func advance(into effects: inout Effects) {
    updateLeadership(into: &effects)
    while let step = leadership?.nextStep(history, log) { take(step, into: &effects) }
    snapshots.dropObsoleteChunks(in: elector.term, log)
    if trigger.becomesDue(with: log, latestSize: snapshots.latest?.data.count ?? 0) {
      effects.append(.takeSnapshot(through: log.commitIndex))
    }
  }

  // MARK: Leading

  /// Creates the leader state when the server has won an election, and discards it when the server has stepped down.
  ///
  /// A new leader normally appends a no-op. The cluster's first leader appends its initial configuration instead,
  /// because servers that join later can learn that configuration only from the log.
  private mutating func updateLeadership(into effects: inout Effects) {
    guard elector.isLeader else {
      if leadership?.isAwaited == true { effects.append(.announce(.undecided)) }
      leadership = nil
      return
    }
    guard case nil = leadership else { return }
    leadership = Leadership(by: elector.id, in: elector.term, history, log, settings: settings)
    if configurationIndex == .zero {
      // hole 5.19
      return append(configuration, into: &effects)
      // end of hole 5.19
    }
    log.append(Entry(term: elector.term, .noop))
    leadership?.replicate(&log, history, into: &effects)
  }

  /// Executes one step of a membership change.
  private mutating func take(_ step: ChangeStep, into effects: inout Effects) {
    switch step {
    case .append(let configuration): append(configuration, into: &effects)
    case .announce(let outcome):
      effects.append(.announce(outcome))
      leadership?.announced()
    case .stepDown:
      elector.stepDown(into: &effects)
      updateLeadership(into: &effects)
    }
  }

  /// Appends a configuration. It takes effect immediately, so it also determines the quorum for its own entry (§6).
  private mutating func append(_ configuration: Configuration, into effects: inout Effects) {
    let position = log.append(Entry(term: elector.term, .configuration(configuration)))
    history.update(from: log, after: position.index.advanced(by: -1))
    leadership?.appendedConfiguration()
    leadership?.replicate(&log, history, into: &effects)
  }

  // MARK: Following

  /// Handles AppendEntries as in lesson 4, with two additions. A request from the current leader makes the server
  /// sticky, even if the logs conflict. If the logs match, the server also updates `history` for the entries after the
  /// request's previous position. That position may be before `log.base`.
  private mutating func receiveAppendEntries(
    _ request: AppendEntries, from leader: ServerID, into effects: inout Effects
  ) {
    // hole 5.20
    var outcome = AppendEntries.Reply.Outcome.refused
    if elector.follow(leader, in: request.term, into: &effects) {
      stickiness.receivedFromLeader(into: &effects)
      outcome = log.receive(request.trimmed(to: log.base), into: &effects)
      if case .matched = outcome { history.update(from: log, after: max(request.previous.index, log.base.index)) }
    }
    effects.send(.appendEntriesReply(request.reply(outcome, in: elector.term)), to: leader)
    // end of hole 5.20
  }

  /// Handles a snapshot chunk as in lesson 4 (Figure 13), with two additions. A chunk from the current leader makes the
  /// server sticky. If the chunk completes a snapshot and the log's base changes as a result, the server updates
  /// `history` to start from that snapshot.
  private mutating func receiveInstallSnapshot(
    _ chunk: InstallSnapshot, from leader: ServerID, into effects: inout Effects
  ) {
    // hole 5.21
    var outcome = InstallSnapshot.Reply.Outcome.refused
    if elector.follow(leader, in: chunk.term, into: &effects) {
      stickiness.receivedFromLeader(into: &effects)
      let base = log.base
      outcome = snapshots.receive(chunk, &log, into: &effects)
      if log.base != base { beginHistoryAfterSnapshot() }
    }
    effects.send(.installSnapshotReply(chunk.reply(outcome, in: elector.term)), to: leader)
    // end of hole 5.21
  }

  private mutating func beginHistoryAfterSnapshot() {
    if let snapshot = snapshots.latest { history.begin(after: snapshot.metadata, log) }
  }
}
