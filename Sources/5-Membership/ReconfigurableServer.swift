import LeaderElection
import LogReplication
import Snapshots
import Vocabulary

/// Lesson 5's server: servers are added and removed while the cluster runs (§6).
///
/// It elects, replicates and compacts as lesson 4's server does, by the configuration that its log says. New are the
/// changes from one configuration to the next, and what keeps servers that are no members from disturbing the cluster.
///
/// A change takes these steps. New servers catch up (`CatchUp`). Then the leader appends C_old,new, which is in force
/// at once: every decision takes a majority of the old voters *and* one of the new. When it is committed, the leader
/// appends C_new, and the old majority does not count any more. When that is committed too, the removed servers can
/// be shut down; a leader that is one of them steps down.
public struct ReconfigurableServer: Reconfigurable {
  private var elector: Elector
  private var log: Log
  private var snapshots: SnapshotStore
  private var trigger: SnapshotTrigger
  private var history: ConfigurationHistory
  private var stickiness: LeaderStickiness
  /// Everything that exists only while the server leads.
  private var leadership: Leadership?
  private let settings: Settings

  // MARK: Start

  /// Starts a server, for the first time or again, with the configuration that the log says; if the log says none, with
  /// the snapshot's; without a snapshot, with `configuration`, which is `.none` for a server that is yet to be added.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ReconfigurableServer, [Effect]) {
    let kept = disk.kept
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

  /// The configuration that is in force before the first entry of the log.
  private static func initial(_ configuration: Configuration, _ kept: PersistentState) -> Configuration {
    // hole 5.14: return configuration
    kept.snapshot?.metadata.configuration ?? configuration
    // end of hole 5.14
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
      commitIndex: log.commitIndex, followers: leadership?.replication.status ?? [])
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
    // Everything else is for later lessons.
    default: break
    }
    advance(into: &effects)
    return effects.list
  }

  /// Whether the server handles a message at all. A sticky server ignores RequestVote (`LeaderStickiness`). So does a
  /// server without a cluster and without an entry: it may have lost its disk, and a vote with it.
  private func admits(_ message: Message) -> Bool {
    // hole 5.15: return true
    guard case .requestVote = message else { return true }
    let isBlank = configuration == .none && log.last == .origin
    return !isBlank && !stickiness.isActive && !elector.isLeader
    // end of hole 5.15
  }

  /// Starts an election, if the server may; sends the next heartbeats; or ends leader stickiness.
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

  /// Appends a command to the log, if the server leads, and replicates it at once.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    guard elector.isLeader else { return (.refused(leader: elector.election.role.followed), []) }
    var effects = Effects()
    let position = log.append(Entry(term: elector.term, .command(command)))
    leadership?.replicate(&log, history, into: &effects)
    advance(into: &effects)
    return (.accepted(at: position), effects.list)
  }

  /// Discards the log up to an entry, of which the state machine has taken a snapshot.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    if leadership?.replication.delaysCompaction(of: log) == true { return (.postponed, []) }
    let configuration = history.configuration(at: index)
    let answer = snapshots.compact(&log, through: index, data, configuration: configuration)
    if case .done = answer { beginHistoryAfterSnapshot() }
    return (answer, [])
  }

  /// Handles an administrator's membership change request.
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

  /// Declares these servers to be the cluster: in a new term that has no leader, and then starts an election in the
  /// next.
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

  /// Does what follows from an event, whatever it was.
  private mutating func advance(into effects: inout Effects) {
    updateLeadership(into: &effects)
    while let step = leadership?.nextStep(history, log) { take(step, into: &effects) }
    snapshots.dropObsoleteChunks(in: elector.term, log)
    if trigger.becomesDue(with: log, latestSize: snapshots.latest?.data.count ?? 0) {
      effects.append(.takeSnapshot(through: log.commitIndex))
    }
  }

  // MARK: Leading

  /// Takes up a leadership after an election is won, and ends it after the server has stepped down.
  ///
  /// The first leader of a cluster begins with the configuration that it was started with, instead of a no-op:
  /// servers that are added later were not started with it.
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

  /// Takes a step of a membership change.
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

  /// Appends a configuration, which is in force at once, for its own entry too (§6).
  private mutating func append(_ configuration: Configuration, into effects: inout Effects) {
    let position = log.append(Entry(term: elector.term, .configuration(configuration)))
    history.update(from: log, after: position.index.advanced(by: -1))
    leadership?.appendedConfiguration()
    leadership?.replicate(&log, history, into: &effects)
  }

  // MARK: Following

  /// Stores the entries of the leader of its own term. A snapshot may have replaced some of them. The configurations
  /// among the others are in force at once.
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

  /// Takes a chunk of a snapshot from the leader of its own term (Figure 13).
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
