import Vocabulary

// The suite `Safety` earns no points, but harm caps your mark, and a broken rule limits it. It repeats the safety
// scenarios of labs 1, 2 and 4 on your server. Later labs also rely on these promises, so each is such a rule:
//
// - `propose` returns the position of the command's entry. Lab 6 answers the client with the result of that entry.
// - `.apply` and `.restore` report each committed entry once, in order. Otherwise lab 6's replicas diverge.

// A safe, working solution needs the following, besides the paper. Each item names its tests and their points. Optional
// refinements are at the end of this file.
//
// - A new leader appends a no-op. It may continue or accept a change only after it has committed an entry from its
//   term, and must not depend on a client for that. Without this wait, single-server changes are unsafe.
//   [Interruptions/found, Interruptions/foundAndRequested, Requests/early: 5 points]
// - A cluster's first leader appends its initial configuration instead, so that new servers learn it from the log.
//   [Restarts/alone: 1 point]
// - New servers catch up before they vote, and a server that does not reply is not added.
//   [NewServers/begins, NewServers/absent: 4 points]
// - Announce exactly one outcome for each accepted change.
//   [Changes/steps, Requests/deposed, Requests/again, RemovedLeaders/stepsDown: 6 points]
// - Implement the stickiness of §6 as described at `membership`. A sticky server does not even reply.
//   [Stickiness/sticky, Stickiness/leader, RemovedServers/removed: 3 points]
// - A server with no configuration and an empty log ignores RequestVote, because it may have lost its disk.
//   [Stickiness/blank, WipedServers/wiped: 2 points]
// - When a server is added again, forget its progress, and use request numbers to ignore its earlier replies.
//   [WipedServers/lateReply, WipedServers/delays, WipedServers/removedAndAdded, NewServers/addedAgain: 5 points]
// - Only a voter of the last committed configuration or a later one starts elections.
//   [Votes/electionTimer: 1 point]
// - Support a cluster of one, which gets no replies: count the server's own vote and entries at once.
//   [Changes/growAndShrink, Restarts/alone, Requests/accepted, Votes/different, Votes/electionTimer: 6 points]

/// Lesson 5's server, which supports adding and removing servers while the cluster runs (§6). The design is up to you.
///
/// Elections, replication and compaction work as in lesson 4.
///
/// A server always uses the latest configuration in its log: a configuration takes effect when its entry is appended,
/// and is rolled back if the entry is truncated.
public struct ReconfigurableServer: Reconfigurable {
  /// Starts or restarts a server. `disk.savedState` is the value that `persistent` had before the crash. If it contains
  /// a configuration, the latest one takes precedence over `configuration`.
  ///
  /// A server that has not been added to a cluster yet is started with `Configuration.none`. It must not start
  /// elections, and it ignores RequestVote until its log contains an entry.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ReconfigurableServer, [Effect]) {
    (ReconfigurableServer(), [])
  }

  /// The state that must survive a crash: the term, the vote, the latest snapshot and the entries after it.
  public var persistent: PersistentState { PersistentState() }

  /// The server's current state, as defined in Figure 2.
  public var status: Status {
    Status(term: .zero, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: .zero)
  }

  /// The log position just before the first entry that has not been compacted.
  public var base: LogPosition { .origin }

  /// The current configuration: the latest one in the log, whether or not it is committed.
  public var configuration: Configuration { .none }

  /// The log index of the current configuration, or the index of `base` if the log contains no configuration.
  public var configurationIndex: Index { .zero }

  /// The current configuration, its index, and whether the server is sticky. A server is sticky while it is the leader,
  /// and for the minimum election timeout after each message from its leader. Use `Timer("stickiness")` to measure that
  /// time.
  public var membership: MembershipStatus? {
    MembershipStatus(configuration: configuration, index: configurationIndex, isSticky: false)
  }

  /// Handles the same messages as lesson 4. A sticky server ignores RequestVote and does not adopt its term.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Handles the expiry of a timer that the server armed.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// Appends a command to the log and starts replicating it. Only the leader accepts commands.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { (.refused(leader: nil), []) }

  /// Compacts the log through `index`. `data` is the state machine's snapshot at that index.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    (.outdated(by: base), [])
  }

  /// Handles an administrator's request to change the membership.
  ///
  /// The leader first replicates its log to the new servers, which do not vote yet. This phase proceeds in rounds. A
  /// round ends when the new servers have every entry that the leader had at the start of the round. They have caught
  /// up once a round takes less than the minimum election timeout (thesis §4.2.1).
  ///
  /// The leader then appends C_old,new and, once that is committed, C_new. When C_new is committed, the leader
  /// announces the outcome and steps down if it is not in C_new. It keeps replicating to removed servers for a while,
  /// so that they learn that C_new is committed. A new leader continues any change that it finds in its log, after it
  /// has committed an entry from its own term.
  ///
  /// `settings.membership` contains the limits, and can select single-server changes, which skip C_old,new.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    (.refused(.notLeader(nil)), [])
  }

  /// Forces the cluster's voters to be `voters`, as a last resort after a majority is permanently lost. The server
  /// moves to the next term, appends the new configuration in that term, and then starts an election.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { (.refused(.notLeader(nil)), []) }
}

// Optional refinements. The comments above describe a solution that has them all, but it is safe and works without
// them. Omitting one fails only the tests that it names.
//
// - Catching up proceeds in rounds, as described at `change`, and gives up on a server that replies but is too slow.
//   [NewServers/caughtUp, NewServers/uncommitted, NewServers/stuck: 6 points]
// - A new server catches up quickly: use conflict hints as in lesson 2, and postpone compaction as in lesson 4.
//   [NewServers/availability, NewServers/underLoad: 4 points]
// - When you refuse a change before the leader has committed an entry from its term, give `.tooEarly` as the reason.
//   [Requests/early, Interruptions/foundAndRequested: 3 points]
// - For every other refusal, give the reason that `ChangeAnswer.Refusal` specifies.
//   [Requests/accepted, Requests/nonsense, Requests/overlapping, Changes/singleStep: 5 points]
// - Support single-server changes (thesis §4.1).
//   [Changes/singleStep, Requests/nonsense: 3 points]
// - Replicate to a removed server for `timeoutHeartbeats` heartbeats after its removal is committed.
//   [RemovedServers/told, RemovedServers/toldLate: 2 points]
// - Stop replicating to a removed server after that time. Otherwise a higher term in its reply can depose the leader.
//   [RemovedServers/leak, RemovedServers/compacted, RemovedServers/removed: 3 points]
// - Reset `matchIndex` to zero if a current reply reports a conflict at or below it: the follower has lost its disk.
//   [WipedServers/startsOver: 1 point]
// - Implement `resetPeers`.
//   [Restarts/lastResort, Restarts/soleSurvivor, Restarts/declared: 3 points]
// - Every handler follows the conventions of lessons 1 and 2, such as those for timers, terms and commit indexes.
//   [Stickiness/leader: 1 point]
