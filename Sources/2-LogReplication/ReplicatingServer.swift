import LeaderElection
import Vocabulary

/// Lesson 2's server: its leader takes commands, and replicates them to all logs in the same order (§5.3, §5.4).
///
/// It elects a leader as lesson 1's server does. New are the log, the leadership, and what is applied to the state
/// machine.
public struct ReplicatingServer: ReplicatedLog {
  private var elector: Elector
  private var log: Log
  /// Everything that exists only while the server leads.
  private var leadership: Replication?
  private let configuration: Configuration
  private let settings: ReplicationSettings

  // MARK: Start

  /// Starts a server, for the first time or again, with the term, the vote and the entries that its disk kept.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ReplicatingServer, [Effect]) {
    var server = ReplicatingServer(
      elector: Elector(id, recovering: disk.kept, settings: settings.election), log: Log(disk.kept.entries),
      configuration: configuration, settings: settings.replication)
    var effects = Effects()
    server.elector.start(in: configuration, last: server.log.last, into: &effects)
    server.updateLeadership(into: &effects)
    return (server, effects.list)
  }

  /// What the host keeps: the term, the vote, and the entries.
  public var persistent: PersistentState {
    PersistentState(term: elector.term, vote: elector.election.vote, entries: log.entries)
  }

  /// What Figure 2 says about the server.
  public var status: Status {
    Status(
      term: elector.term, vote: elector.election.vote, role: elector.election.role, last: log.last,
      commitIndex: log.commitIndex, followers: leadership?.status ?? [])
  }

  // MARK: Events

  /// Handles a message. Its term comes first, whatever it is (§5.1).
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    var effects = Effects()
    elector.observe(message.term, into: &effects)
    switch message {
    case .requestVote(let request):
      // The candidate's log has to be at least as up-to-date as this one (§5.4.1).
      elector.receiveRequestVote(request, from: sender, last: log.last, into: &effects)
    case .requestVoteReply(let reply):
      elector.receiveRequestVoteReply(reply, from: sender, in: configuration, into: &effects)
    case .appendEntries(let request): receiveAppendEntries(request, from: sender, into: &effects)
    case .appendEntriesReply(let reply):
      leadership?.receive(reply, from: sender, &log, in: configuration, into: &effects)
    // Everything else is for later lessons.
    default: break
    }
    updateLeadership(into: &effects)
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
    updateLeadership(into: &effects)
    return effects.list
  }

  /// Appends a command to the log, if the server leads, and replicates it at once.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    // hole 2.13: return (.refused(leader: nil), [])
    guard elector.isLeader else { return (.refused(leader: elector.election.role.followed), []) }
    var effects = Effects()
    let position = log.append(Entry(term: elector.term, .command(command)))
    leadership?.replicate(&log, in: configuration, into: &effects)
    return (.accepted(at: position), effects.list)
    // end of hole 2.13
  }

  // MARK: Leading

  /// Takes up a leadership after an election is won, and ends it after the server has stepped down.
  ///
  /// A leader begins with a no-op entry. It commits the entries of earlier terms only together with an entry of its own
  /// (§5.4.2), and the next command may come late (§8). Sent at once, the entry is the first heartbeat as well.
  private mutating func updateLeadership(into effects: inout Effects) {
    guard elector.isLeader else {
      leadership = nil
      return
    }
    guard case nil = leadership else { return }
    // hole 2.14
    leadership = Replication(
      by: elector.id, in: elector.term, to: configuration.voters.subtracting([elector.id]), after: log.last,
      settings: settings)
    log.append(Entry(term: elector.term, .noop))
    leadership?.replicate(&log, in: configuration, into: &effects)
    // end of hole 2.14
  }

  // MARK: Following

  /// Stores the entries of the leader of its own term, and refuses a former leader (Figure 2, AppendEntries RPC).
  private mutating func receiveAppendEntries(
    _ request: AppendEntries, from leader: ServerID, into effects: inout Effects
  ) {
    // hole 2.15
    var outcome = AppendEntries.Reply.Outcome.refused
    if elector.follow(leader, in: request.term, into: &effects) { outcome = log.receive(request, into: &effects) }
    effects.send(.appendEntriesReply(request.reply(outcome, in: elector.term)), to: leader)
    // end of hole 2.15
  }
}
