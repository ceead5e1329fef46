// The Reads module is lesson 8: linearizable reads that bypass the log (thesis §6.4).
//
// A leader's state can be stale for two reasons: a newer leader may exist, or this one may not know yet what its
// predecessors committed. ReadIndex rules out the first with a round of messages, and the second by waiting. A lease
// replaces the round with an assumption about clocks. A follower can serve a read by asking the leader how much of the
// log it must apply first.
//
// Start with `ReadRounds` below and `LeaderReads.swift`. `ReadingServer.swift` takes a read from its arrival to its
// response. Then read the two refinements, `ForwardedReads.swift` and `LeaderLease.swift`.
//
// On a first reading, skip `ReadingClient.swift`, which balances load, and the forwarding in
// `ReadingServer+Service.swift`.
//
// Known limits:
// - A lease can return a stale value if clocks drift too far, or if a server's election timeout is shorter than the
//   leader's (see `LeaderLease`). Leases are off by default, and ReadIndex assumes nothing about time.
// - A read that bypasses the log does not keep its client's session alive.

import Holes
import LeaderElection
import Vocabulary

/// The confirmation rounds in which a leader checks that it is still the leader before it answers reads (thesis §6.4).
///
/// A leader may have been deposed without knowing it, in which case its state is stale. A round asks the other voters
/// for their terms, and confirms a whole batch of reads. At most one round is in progress.
///
/// Invariant: a read is confirmed only if a quorum was still in the leader's term at some time after the read arrived.
public struct ReadRounds: Hashable, Sendable {
  private let leader: ServerID
  private let term: Term
  /// The number of the latest round. Rounds are numbered consecutively from 1.
  private var number = RequestNumber.zero
  /// The other voters that have confirmed the leader in the latest round.
  private var supporters: ServerSet = []
  /// The reads that the current round will confirm. Empty if no round is in progress.
  private var asked: [PendingRead] = []
  /// The reads that are waiting for the next round.
  private var waiting: [PendingRead] = []

  /// Creates the state for the leader of `term`, before its first round.
  public init(by leader: ServerID, in term: Term) {
    self.leader = leader
    self.term = term
  }

  /// All unconfirmed reads, in arrival order.
  public var reads: [PendingRead] { asked + waiting }

  /// The number of unconfirmed reads.
  public var count: Int { asked.count + waiting.count }

  /// Queues a read for the next round, unless the same read is already queued or in the current round.
  public mutating func add(_ read: PendingRead) {
    let isKnown = asked.contains(read) || waiting.contains(read)
    if !isKnown { waiting.append(read) }
  }

  /// Starts a round for all waiting reads if one is needed and may start. It sends nothing (thesis §6.4).
  ///
  /// - Returns: Whether a round started. If not, nothing has changed.
  public mutating func begin() -> Bool {
    return hole("8.2", false)
  }

  /// Sends the request of the round in progress, if there is one (thesis §6.4).
  ///
  /// The server calls this when the round begins, and again with every heartbeat, because messages can be lost. A call
  /// sends one request to each server whose confirmation counts and is still missing, and has no other effect. The
  /// round must be able to end even if a round trip takes longer than the heartbeat interval.
  public func ask(_ configuration: Configuration, into effects: inout Effects) {
    hole("8.3")
  }

  /// Records a voter's reply if it confirms the leader in the latest round, and ignores it otherwise (thesis §6.4).
  ///
  /// It may be a reply to any request that this server has ever sent.
  public mutating func receive(_ reply: ConfirmLeadership.Reply, from voter: ServerID) {
    hole("8.4")
  }

  /// Ends the round in progress if a quorum of `configuration` is known to have confirmed it (thesis §6.4).
  ///
  /// - Returns: The reads that the round confirms, in arrival order. Each read is returned only once. If no round ends,
  ///   the result is empty and nothing has changed.
  public mutating func end(in configuration: Configuration) -> [PendingRead] {
    return hole("8.5", [])
  }
}
