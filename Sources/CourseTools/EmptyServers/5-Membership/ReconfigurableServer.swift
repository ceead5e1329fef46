import Vocabulary

/// Lesson 5's server, which supports adding and removing servers while the cluster runs (§6). The design is up to you.
///
/// Elections, replication and compaction work as in lesson 4. If you designed that server yourself, copy what you
/// need from it.
///
/// A server always uses the latest configuration in its log: a configuration takes effect when its entry is appended,
/// and is rolled back if the entry is truncated. A cluster's first leader appends its initial configuration instead of
/// a no-op.
public struct ReconfigurableServer: Reconfigurable {
  /// Starts or restarts a server. `disk.kept` is the value that `persistent` had before the crash. If it contains a
  /// configuration, the latest one takes precedence over `configuration`.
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
