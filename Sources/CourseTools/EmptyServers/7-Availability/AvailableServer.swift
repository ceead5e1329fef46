import Vocabulary

/// Lesson 7's server, which adds PreVote (thesis §9.6), CheckQuorum (thesis §6.2), leadership transfer (thesis §3.10)
/// and learners (thesis §4.2.1). The design is up to you.
///
/// Everything else works as in lesson 5. If you designed that server yourself, copy what you need from it.
public struct AvailableServer: LeadershipTransferring {
  /// Starts or restarts a server. `disk.kept` is the value that `persistent` had before the crash.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (AvailableServer, [Effect]) {
    (AvailableServer(), [])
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

  /// The current configuration, its index, and whether the server is sticky.
  public var membership: MembershipStatus? {
    MembershipStatus(configuration: configuration, index: configurationIndex, isSticky: false)
  }

  /// Handles lesson 5's messages, plus PreVote and its reply, TimeoutNow, and `.requestVoteInTransfer`, which is exempt
  /// from leader stickiness.
  ///
  /// A PreVote never changes the receiver's term, vote or timers. A receiver does not reply if it is sticky, or if it
  /// has no configuration and an empty log. Any other receiver grants the request if it is for a term newer than the
  /// receiver's own and the sender's log is at least as up-to-date. A server acts on TimeoutNow only if the sender is
  /// the leader that it follows.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Handles the expiry of a timer that the server armed.
  ///
  /// When `.election` expires, the server forgets its leader and sends PreVote requests. It starts an election only if
  /// a quorum grants them. One exception supports clusters in which some servers do not implement PreVote: if a
  /// candidate with a less up-to-date log requested this server's vote in the current term, the server skips PreVote
  /// for its next election. The exception does not apply if the server has followed a leader in that term, before or
  /// after the request, or if it has cast a vote since the request.
  ///
  /// A leader arms `Timer("quorum check")` for the maximum election timeout. When it expires, the leader steps down
  /// unless a quorum has replied to AppendEntries or InstallSnapshot since the timer was armed.
  ///
  /// The leader aborts a leadership transfer that takes longer than the maximum election timeout. Use
  /// `Timer("transfer")` to measure that time.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// Appends a command to the log and starts replicating it. Only the leader accepts commands. It postpones a command
  /// during a transfer, or if the command would exceed the limit on uncommitted bytes in `settings.availability`.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { (.refused(leader: nil), []) }

  /// Compacts the log through `index`. `data` is the state machine's snapshot at that index.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    (.outdated(by: base), [])
  }

  /// Handles an administrator's request to change the membership.
  ///
  /// In addition to lesson 5's changes, the administrator can set the learners. A learner that is promoted to voter
  /// catches up like a new server, and the leader discards what it knew about that learner's log. A leader that has
  /// been removed sends TimeoutNow to the most up-to-date voter, so that a successor is elected immediately.
  ///
  /// The leader should refuse with `.noVoterLeft` if the new voters would have no quorum among itself, the servers
  /// being added, and the servers that replied in the current or previous quorum check period. That is not graded.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    (.refused(.notLeader(nil)), [])
  }

  /// Handles an administrator's request to transfer leadership. The leader sends TimeoutNow once the target has the
  /// leader's entire log, and resends it after each further reply from the target. Replies from other servers do not
  /// trigger it.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    (.refused(.notLeader(nil)), [])
  }

  /// Forces the cluster's voters to be `voters`, as a last resort after a majority is permanently lost. The server
  /// refuses if it is not in `voters`, if it is the leader, or if it has heard from a leader within the minimum
  /// election timeout.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { (.refused(.notLeader(nil)), []) }
}
