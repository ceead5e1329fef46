import Vocabulary

/// Lesson 5's server: servers join and leave the cluster while it runs (§6). How it does so is yours to design.
///
/// It elects, replicates and compacts as lesson 4's server does. If you have written that one in open form, copy what
/// you need from it.
///
/// A configuration is in force on a server from the moment at which its entry is appended there, until another one is
/// appended or the entry is truncated. The first leader of a cluster begins with the configuration that it was started
/// with, in the place of a no-op.
public struct ReconfigurableServer: Reconfigurable {
  /// Starts a server, for the first time or again. `disk.kept` is what `persistent` was before the crash, and the
  /// latest configuration in it replaces `configuration`.
  ///
  /// A server that is to be added is started with `Configuration.none`. It starts no election, and ignores RequestVote
  /// until it holds an entry.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ReconfigurableServer, [Effect]) {
    (ReconfigurableServer(), [])
  }

  /// What a server must not lose in a crash: the term, the vote, the latest snapshot, and the entries after it.
  public var persistent: PersistentState { PersistentState() }

  /// What Figure 2 says about the server.
  public var status: Status {
    Status(term: .zero, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: .zero)
  }

  /// The position before the first entry that the server still holds.
  public var base: LogPosition { .origin }

  /// The configuration that is in force.
  public var configuration: Configuration { .none }

  /// The index of its entry, or that of the base if the log does not hold it.
  public var configurationIndex: Index { .zero }

  /// What the server shows of its cluster's membership. It is sticky while it leads, and for the minimum election
  /// timeout after a message of its leader: the timer `Timer("stickiness")`.
  public var membership: MembershipStatus? {
    MembershipStatus(configuration: configuration, index: configurationIndex, isSticky: false)
  }

  /// Handles a message: those of lesson 4. A server that is sticky ignores RequestVote, with its term.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Handles the timeout of a timer that the server armed.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// Appends a command to the log, if the server leads, and replicates it at once.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { (.refused(leader: nil), []) }

  /// Discards the log up to an entry, of which the state machine has taken a snapshot.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    (.outdated(by: base), [])
  }

  /// Handles an administrator's membership change request.
  ///
  /// The leader first brings the log to new servers, which do not vote yet. It does so in rounds: one ends when they
  /// hold what the leader held as it began, and the last is one that took less than the minimum election timeout
  /// (thesis §4.2.1). Then the leader appends C_old,new, and when that is committed C_new. When that is committed it
  /// announces the outcome, and steps down if it is not in C_new. Removed servers are replicated to until they know
  /// that C_new is committed. Any leader goes on with a change that it finds in its log, once it has committed an entry
  /// of its own term. `settings.membership` has the limits, and a method with a single step.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    (.refused(.notLeader(nil)), [])
  }

  /// Declares these servers to be the cluster, without a majority: in a new term, the server appends that
  /// configuration, and then starts an election.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { (.refused(.notLeader(nil)), []) }
}
