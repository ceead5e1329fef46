import LeaderElection
import Vocabulary

/// The rounds in which a leader has its leadership confirmed (thesis §6.4).
///
/// A leader can be deposed without knowing it. Then its state is old, and a read of it is wrong. So the leader asks the
/// other voters whether they know a newer leader. If a quorum does not, there was none when the round began, and
/// everything that had been committed up to then is in this leader's log.
///
/// Reads share rounds. Those that arrive while a round is under way wait for the next one: a reply to a question that
/// was sent before a read arrived says nothing about that read.
public struct ReadRounds: Hashable, Sendable {
  private let leader: ServerID
  private let term: Term
  /// The number of the latest round.
  private var number = RequestNumber.zero
  /// The voters that know no newer leader, by their replies in this round.
  private var supporters: ServerSet = []
  /// The reads that the round under way is for. Without one there is none.
  private var asked: [PendingRead] = []
  /// The reads that have arrived since.
  private var waiting: [PendingRead] = []

  /// The leader of `term` has not asked yet.
  public init(by leader: ServerID, in term: Term) {
    self.leader = leader
    self.term = term
  }

  /// All reads, in the order in which they arrived.
  public var reads: [PendingRead] { asked + waiting }

  /// The number of reads.
  public var count: Int { asked.count + waiting.count }

  /// Adds a read, for the next round. A request that arrives twice is one read.
  public mutating func add(_ read: PendingRead) {
    let isKnown = asked.contains(read) || waiting.contains(read)
    if !isKnown { waiting.append(read) }
  }

  /// Begins the next round for all reads that wait. False, if none waits, or if a round is under way.
  public mutating func begin() -> Bool {
    // hole 8.2: return false
    guard asked.isEmpty, !waiting.isEmpty else { return false }
    number = number.next
    supporters = []
    asked = waiting
    waiting = []
    return true
    // end of hole 8.2
  }

  /// Asks all other voters that have not replied in the round under way, if there is one.
  public func ask(_ configuration: Configuration, into effects: inout Effects) {
    // hole 8.3
    guard !asked.isEmpty else { return }
    let question = ConfirmLeadership(term: term, round: number)
    for voter in configuration.voters.subtracting(supporters.union([leader])) {
      effects.send(.confirmLeadership(question), to: voter)
    }
    // end of hole 8.3
  }

  /// Handles a reply. A reply of another term or in another round says nothing about this round.
  public mutating func receive(_ reply: ConfirmLeadership.Reply, from voter: ServerID) {
    // hole 8.4
    if reply.term == term, reply.round == number { supporters.insert(voter) }
    // end of hole 8.4
  }

  /// Ends the round, if its replies and the leader are a quorum, and returns its reads. Otherwise there are none.
  public mutating func end(in configuration: Configuration) -> [PendingRead] {
    // hole 8.5: return []
    guard configuration.hasQuorum(supporters.union([leader])) else { return [] }
    let confirmed = asked
    asked = []
    return confirmed
    // end of hole 8.5
  }
}
