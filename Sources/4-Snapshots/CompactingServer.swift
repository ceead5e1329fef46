import LeaderElection
import LogReplication
import Vocabulary

/// Lesson 4's server: its log does not grow without bound. A snapshot of the state machine replaces the log's beginning
/// (§7).
///
/// It elects and replicates as lesson 2's server does. New are the snapshots: the log begins after the latest one, a
/// follower that is too far behind receives it, and the server asks for another one from time to time.
public struct CompactingServer: CompactedLog {
  private var elector: Elector
  private var log: Log
  private var snapshots: SnapshotStore
  private var trigger: SnapshotTrigger
  /// Everything that exists only while the server leads.
  private var leadership: CompactedReplication?
  private let configuration: Configuration
  private let settings: Settings

  // MARK: Start

  /// Starts a server, for the first time or again: first the state machine, from the snapshot; then the server, as a
  /// follower.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (CompactingServer, [Effect]) {
    let kept = disk.kept
    var server = CompactingServer(
      elector: Elector(id, recovering: kept, settings: settings.election), log: Log(kept.entries, after: kept.base),
      snapshots: SnapshotStore(kept.snapshot),
      trigger: SnapshotTrigger(interval: settings.snapshots.interval, after: kept.base.index),
      configuration: configuration, settings: settings)
    var effects = Effects()
    if let snapshot = kept.snapshot {
      // hole 4.14
      effects.append(.restore(snapshot))
      // end of hole 4.14
    }
    server.elector.start(in: configuration, last: server.log.last, into: &effects)
    server.advance(into: &effects)
    return (server, effects.list)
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
      commitIndex: log.commitIndex, followers: leadership?.status ?? [])
  }

  /// The position before the first entry that the server still holds.
  public var base: LogPosition { log.base }

  // MARK: Events

  /// Handles a message. Its term comes first, whatever it is (§5.1).
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    var effects = Effects()
    elector.observe(message.term, into: &effects)
    switch message {
    case .requestVote(let request):
      elector.receiveRequestVote(request, from: sender, last: log.last, into: &effects)
    case .requestVoteReply(let reply):
      elector.receiveRequestVoteReply(reply, from: sender, in: configuration, into: &effects)
    case .appendEntries(let request): receiveAppendEntries(request, from: sender, into: &effects)
    case .appendEntriesReply(let reply):
      leadership?.receive(reply, from: sender, &log, in: configuration, snapshots.latest, into: &effects)
    case .installSnapshot(let chunk): receiveInstallSnapshot(chunk, from: sender, into: &effects)
    case .installSnapshotReply(let reply):
      leadership?.receive(reply, from: sender, &log, in: configuration, snapshots.latest, into: &effects)
    // Everything else is for later lessons.
    default: break
    }
    advance(into: &effects)
    return effects.list
  }

  /// Starts an election, or sends the next heartbeats.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    var effects = Effects()
    switch timer {
    case .election: elector.startElection(in: configuration, last: log.last, into: &effects)
    case .heartbeat where elector.isLeader:
      elector.restartHeartbeatTimer(into: &effects)
      leadership?.sendHeartbeats(from: log, into: &effects)
    default: break
    }
    advance(into: &effects)
    return effects.list
  }

  /// Appends a command to the log, if the server leads, and replicates it at once.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    guard elector.isLeader else { return (.refused(leader: elector.election.role.followed), []) }
    var effects = Effects()
    let position = log.append(Entry(term: elector.term, .command(command)))
    leadership?.replicate(&log, in: configuration, into: &effects)
    advance(into: &effects)
    return (.accepted(at: position), effects.list)
  }

  /// Discards the log up to an entry, of which the state machine has taken a snapshot. Nothing is sent: a follower that
  /// lags behind the new base receives the snapshot after its next reply.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    if leadership?.delaysCompaction(of: log) == true { return (.postponed, []) }
    return (snapshots.compact(&log, through: index, data, configuration: configuration), [])
  }

  /// Does what follows from an event, whatever it was.
  private mutating func advance(into effects: inout Effects) {
    updateLeadership(into: &effects)
    snapshots.dropObsoleteChunks(in: elector.term, log)
    if trigger.becomesDue(with: log, latestSize: snapshots.latest?.data.count ?? 0) {
      // hole 4.15
      effects.append(.takeSnapshot(through: log.commitIndex))
      // end of hole 4.15
    }
  }

  // MARK: Leading

  /// Takes up a leadership after an election is won, and ends it after the server has stepped down.
  private mutating func updateLeadership(into effects: inout Effects) {
    guard elector.isLeader else {
      leadership = nil
      return
    }
    guard case nil = leadership else { return }
    let replication = Replication(
      by: elector.id, in: elector.term, to: configuration.voters.subtracting([elector.id]), after: log.last,
      settings: settings.replication)
    leadership = CompactedReplication(replication, settings: settings.snapshots)
    log.append(Entry(term: elector.term, .noop))
    leadership?.replicate(&log, in: configuration, into: &effects)
  }

  // MARK: Following

  /// Stores the entries of the leader of its own term. A snapshot may have replaced some of them.
  private mutating func receiveAppendEntries(
    _ request: AppendEntries, from leader: ServerID, into effects: inout Effects
  ) {
    // hole 4.16
    var outcome = AppendEntries.Reply.Outcome.refused
    if elector.follow(leader, in: request.term, into: &effects) {
      outcome = log.receive(request.trimmed(to: log.base), into: &effects)
    }
    effects.send(.appendEntriesReply(request.reply(outcome, in: elector.term)), to: leader)
    // end of hole 4.16
  }

  /// Takes a chunk of a snapshot from the leader of its own term (Figure 13).
  private mutating func receiveInstallSnapshot(
    _ chunk: InstallSnapshot, from leader: ServerID, into effects: inout Effects
  ) {
    // hole 4.17
    var outcome = InstallSnapshot.Reply.Outcome.refused
    if elector.follow(leader, in: chunk.term, into: &effects) {
      outcome = snapshots.receive(chunk, &log, into: &effects)
    }
    effects.send(.installSnapshotReply(chunk.reply(outcome, in: elector.term)), to: leader)
    // end of hole 4.17
  }
}
