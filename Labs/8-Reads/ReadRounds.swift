import Holes
import LeaderElection
import Vocabulary

/// The confirmation rounds in which a leader checks that it is still the leader before it answers reads (thesis §6.4).
///
/// A leader may have been deposed without knowing it, in which case its state is stale. It therefore asks the other
/// voters whether they know of a newer term. If a quorum does not, no newer leader existed when the round began, and
/// this leader's log contains everything that had been committed by then.
///
/// One round confirms a whole batch of reads. Reads that arrive during a round wait for the next one, because the
/// current round's requests were sent before those reads arrived, so the replies cannot confirm them.
public struct ReadRounds: Hashable, Sendable {
  private let leader: ServerID
  private let term: Term
  /// The number of the latest round.
  private var number = RequestNumber.zero
  /// The voters that have confirmed the leader in the latest round.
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

  /// Starts a round for all waiting reads, with the next round number and no supporters.
  ///
  /// - Returns: Whether a round started. The result is false if a round is already in progress or no read is waiting.
  public mutating func begin() -> Bool {
    return hole("8.2", false)
  }

  /// Sends ConfirmLeadership, with the leader's term and the current round number, to every other voter that is not yet
  /// a supporter. Does nothing if no round is in progress.
  public func ask(_ configuration: Configuration, into effects: inout Effects) {
    hole("8.3")
  }

  /// Counts `voter` as a supporter if its reply matches both the leader's term and the latest round number.
  public mutating func receive(_ reply: ConfirmLeadership.Reply, from voter: ServerID) {
    hole("8.4")
  }

  /// Ends the current round and returns its reads if the supporters and the leader form a quorum. Otherwise returns an
  /// empty array.
  public mutating func end(in configuration: Configuration) -> [PendingRead] {
    return hole("8.5", [])
  }
}
