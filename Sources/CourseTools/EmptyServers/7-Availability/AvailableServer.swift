import Vocabulary

// The suite `Safety` earns no points, but harm caps your mark, and a broken rule limits it. It repeats the safety
// scenarios of labs 1, 2, 4 and 5 on your server. Later labs also rely on these promises, so each is such a rule:
//
// - After any reply to its leader other than `.refused`, a server votes for nobody else, not even itself, for the
//   minimum election timeout. That includes learners, and holds even if the server learns of a newer term. Only a
//   transfer election is exempt. Lab 8's leader takes the reply as a lease, and would otherwise serve stale reads.
// - A transfer election follows only a TimeoutNow of the current term, and only once. A leader sends TimeoutNow only if
//   it has accepted a transfer in its term, or is leaving. Lab 8 gives up its lease in just those cases.
// - Within a term, requests to a follower have increasing numbers, which replies echo. A request from an earlier term
//   gets no reply but `.refused`. A lease depends on knowing which heartbeat a reply acknowledges.

// A safe, working solution needs the following, besides the paper. Each item names its tests and their points. Optional
// refinements are at the end of this file.
//
// - A new leader appends a no-op, and a cluster's first leader its configuration. In lesson 8, a leader serves no read
//   until it has committed an entry from its term. A sole voter must now lead as soon as it starts, and an
//   AppendEntries from an older term gets a refusal.
//   [EarlierLessons/beginning, ForcedResets/alone, Successors/alone: 5 points]
// - Number snapshot chunks like other requests. You may use one counter, or one for each follower.
//   [Limits/reopening: 1 point]
// - Implement stickiness as described at `membership`.
//   [PreVotes/ignored, PreVotes/oneLink: 4 points]
// - Use PreVote (thesis §9.6), as described at `receive` and `timerFired`. It keeps terms from growing needlessly.
//   [PreVotes/isolated, PreVotes/rule, PreVotes/quorum, PreVotes/reelection: 6 points]
// - Count only the grants for the PreVote round in progress.
//   [PreVotes/lateReply, PreVotes/lateYes: 2 points]
// - A leader that does not hear from a quorum of voters steps down (thesis §6.2).
//   [LostQuorums/deaf, LostQuorums/joint, LostQuorums/learners: 7 points]
// - Transfer leadership without an election timeout (thesis §3.10), and postpone commands meanwhile.
//   [Transfers/around, Transfers/underLoad, Transfers/lateRequest: 9 points]
// - Abort a transfer that does not finish. Otherwise the leader postpones commands forever.
//   [Transfers/down, Transfers/lostRequest: 4 points]
// - Add, remove, promote and demote learners as described at `change`.
//   [Learners/replicate, Learners/promotion: 6 points]

/// Lesson 7's server, which adds PreVote (thesis §9.6), CheckQuorum (thesis §6.2), leadership transfer (thesis §3.10)
/// and learners (thesis §4.2.1). The design is up to you.
///
/// Everything else works as in lesson 5.
public struct AvailableServer: LeadershipTransferring {
  /// Starts or restarts a server. `disk.savedState` is the value that `persistent` had before the crash.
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
  ///
  /// A server is sticky while it is the leader or `Timer("stickiness")` is armed. Every request from the current leader
  /// arms that timer for the minimum election timeout, even if the logs conflict. A sticky server ignores RequestVote
  /// and PreVote: it neither replies nor adopts their term.
  public var membership: MembershipStatus? {
    MembershipStatus(configuration: configuration, index: configurationIndex, isSticky: false)
  }

  /// Handles lesson 5's messages, plus PreVote and its reply, TimeoutNow, and `.requestVoteInTransfer`, which is exempt
  /// from leader stickiness.
  ///
  /// A PreVote never changes the receiver's term, vote or timers. A receiver does not reply if it is sticky, or if it
  /// has no configuration and an empty log. Any other receiver grants the request if it is for a term newer than the
  /// receiver's own and the sender's log is at least as up-to-date.
  ///
  /// A refusal carries the receiver's term, which the sender may need to adopt. Neither a vote nor a PreVote depends on
  /// who is in the receiver's configuration. Even a learner grants them: it may have been promoted by an entry that it
  /// has not received yet, and the candidate may need its vote.
  ///
  /// A server with no configuration and an empty log also ignores RequestVote and `.requestVoteInTransfer`, because it
  /// may have lost its disk and forgotten a vote.
  ///
  /// On a TimeoutNow for its current term, a server skips PreVote and starts an election with `.requestVoteInTransfer`.
  /// Only voters start elections. A removed or demoted voter still does until it knows that the change is committed.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Handles the expiry of a timer that the server armed.
  ///
  /// When `.election` expires, the server forgets its leader and sends PreVote requests. It starts an election only if
  /// a quorum grants them. One exception supports clusters in which some servers do not implement PreVote: if a
  /// candidate with a less up-to-date log requested this server's vote in the current term, the server skips PreVote
  /// for its next election. The exception does not apply if the server has followed a leader in that term, before or
  /// after the request, or if it has cast a vote since the request.
  ///
  /// Each PreVote round has a number that the server has not used since it started, even in another term. A round ends
  /// when the server's term, vote or role changes.
  ///
  /// A leader arms `Timer("quorum check")` for the maximum election timeout. When it expires, the leader steps down
  /// unless a quorum has replied to AppendEntries or InstallSnapshot since the timer was armed.
  ///
  /// The leader aborts a leadership transfer that takes longer than the maximum election timeout. Use
  /// `Timer("transfer")` to measure that time.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// Appends a command to the log and starts replicating it. Only the leader accepts commands. It postpones a command
  /// during a transfer, or if the command would exceed the limit on uncommitted bytes in `settings.availability`.
  ///
  /// Entries from earlier terms count too, so a leader without a no-op could postpone commands forever. If all entries
  /// are committed, the leader accepts a command of any size.
  ///
  /// A leader that has appended its own removal may also postpone commands, naming a voter as the target of a transfer,
  /// so that its successor has the whole log. As in a transfer, it should give up after the maximum election timeout.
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
  /// `.setLearners` replaces the set of learners, and is `.unchanged` only if it names the current ones. Demoting a
  /// voter takes a joint configuration, and a demoted leader steps down. `.remove` refuses a learner with `.notMember`.
  /// The leader keeps replicating to a removed learner for as long as to a removed voter. During a transfer, it refuses
  /// every change with `.leadershipTransfer`.
  ///
  /// The leader should refuse with `.noVoterLeft` if the new voters would have no quorum among itself, the servers
  /// being added, and the servers that replied in the current or previous quorum check period. That is not graded.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    (.refused(.notLeader(nil)), [])
  }

  /// Handles an administrator's request to transfer leadership. The leader sends TimeoutNow once the target has the
  /// leader's entire log, and resends it after each further reply from the target. Replies from other servers do not
  /// trigger it.
  ///
  /// Without a target, the leader chooses the voter with the highest match index among those that replied in the
  /// current or previous quorum check period. `TransferAnswer.Refusal` lists the reasons to refuse. An accepted
  /// transfer ends with exactly one `.reportTransfer`: `.givenUp` after the maximum election timeout, or `.steppedDown`
  /// if the leader steps down before that, for any reason.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    (.refused(.notLeader(nil)), [])
  }

  /// Forces the cluster's voters to be `voters`, as a last resort after a majority is permanently lost. The server
  /// refuses if it is not in `voters`, if it is the leader, or if it has heard from a leader within the minimum
  /// election timeout. It checks in that order.
  ///
  /// Otherwise it appends the configuration in the next term, because another survivor may have an entry from the
  /// current term at that index. It then starts an election for the term after that, without PreVote.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { (.refused(.notLeader(nil)), []) }
}

// Optional refinements. The comments above describe a solution that has them all, but it is safe and works without
// them. Omitting one fails only the tests that it names.
//
// - Skip PreVote once after refusing a candidate with an outdated log, as described at `timerFired`.
//   [MixedClusters/elections, MixedClusters/onlyCandidate, PreVotes/refusedLeader: 7 points]
// - Measure CheckQuorum periods as described at `timerFired`, and step down without changing the term.
//   [LostQuorums/cutOff, LostQuorums/snapshots, Transfers/best: 7 points]
// - Choose a target, refuse, resend and report as described at `transferLeadership`.
//   [Transfers/best, Transfers/refusals, Transfers/lostRequest, Transfers/down, Transfers/toAndFro: 11 points]
// - A removed leader sends TimeoutNow to a successor.
//   [Successors/removed: 3 points]
// - A leader that loses its quorum during a change announces `.undecided`.
//   [EarlierLessons/undecided: 2 points]
// - Limit the uncommitted bytes, as described at `propose`.
//   [Limits/uncommitted, Limits/found: 2 points]
// - As in lesson 2, pipeline up to `settings.replication.window` requests. A reply also acknowledges earlier ones.
//   [Limits/window, Limits/merged: 2 points]
// - As in lesson 4, request snapshots, postpone compaction during and just after a snapshot transfer, and discard a
//   partial snapshot when its term ends.
//   [EarlierLessons/compaction, Limits/halfReceived: 3 points]
// - Every handler follows the conventions of the earlier lessons, such as those for timers, terms and commit indexes.
//   [EarlierLessons/conventions: 2 points]
// - Implement `resetPeers` with all its safeguards, instead of refusing every call.
//   [ForcedResets/refused, ForcedResets/fenced, ForcedResets/alone: 7 points]
