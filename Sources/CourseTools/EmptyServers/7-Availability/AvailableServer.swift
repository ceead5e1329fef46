import Vocabulary

/// Lesson 7's server: a leader that stays as long as it can lead, goes when it cannot, and hands over when it is asked
/// to (thesis §3.10, §4.2.1, §6.2, §9.6). How it does so is yours to design.
///
/// It does what lesson 5's server does. If you have written that one in open form, copy what you need from it.
public struct AvailableServer: LeadershipTransferring {
  /// Starts a server, for the first time or again. `disk.kept` is what `persistent` was before the crash.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (AvailableServer, [Effect]) {
    (AvailableServer(), [])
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

  /// What the server shows of its cluster's membership.
  public var membership: MembershipStatus? {
    MembershipStatus(configuration: configuration, index: configurationIndex, isSticky: false)
  }

  /// Handles a message: those of lesson 5, PreVote with its reply, TimeoutNow, and RequestVote in a transfer, which
  /// leader stickiness does not stop.
  ///
  /// A PreVote changes nothing at its receiver: no term, no vote, no timer. A receiver that is sticky does not reply.
  /// Any other says yes if the question is about a newer term than its own, and the sender's log is at least as
  /// up-to-date. TimeoutNow counts only if it comes from the leader that the server follows.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Handles the timeout of a timer that the server armed.
  ///
  /// When `.election` runs out, the server knows no leader any more. It asks by PreVote whether it would be elected,
  /// and starts an election only if a quorum says yes. There is an exception: some servers may be older and not know
  /// PreVote. If a candidate of the server's own term asked for its vote, and has a log that is less up-to-date, the
  /// server starts its next election without asking, unless it has followed a leader in that term, before or after that
  /// request. When `Timer("quorum check")` runs out, which a leader arms for the maximum election timeout, it steps
  /// down unless a quorum has replied to AppendEntries or InstallSnapshot since it was armed. `Timer("transfer")` ends
  /// a transfer that takes longer than that.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// Appends a command to the log, if the server leads, and replicates it at once. A leader postpones it during a
  /// transfer, and if there were more uncommitted bytes with it than `settings.availability` allows.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { (.refused(leader: nil), []) }

  /// Discards the log up to an entry, of which the state machine has taken a snapshot.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    (.outdated(by: base), [])
  }

  /// Handles an administrator's membership change request. A learner that is to vote catches up like a new server: what
  /// the leader knew of its log does not count. New is that servers can be made learners, and that a leader which is
  /// removed sends TimeoutNow to the most up-to-date voter, so that a new one is elected at once.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    (.refused(.notLeader(nil)), [])
  }

  /// Handles a request to transfer the leadership: the target gets the whole log, and then TimeoutNow; again with each
  /// further reply of the target, and with no other.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    (.refused(.notLeader(nil)), [])
  }

  /// Declares these servers to be the cluster, without a majority. A server that is not one of them refuses; and so
  /// does one that has a leader.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { (.refused(.notLeader(nil)), []) }
}
