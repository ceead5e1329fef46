// The LeaderElection module is lesson 1: the servers choose one leader, and replace it when it fails (§5.2).
//
// Time is divided into numbered terms. A server that hears from no leader starts a new term and asks for votes. Each
// server votes once per term, and winning takes a majority, so a term has at most one leader. A server performs no I/O:
// it handles one event at a time, and returns effects, such as messages to send, for its host to perform.
//
// Start with `Election` below and `Quorum.swift`, which have the rules. `Elector.swift` adds the timers and messages,
// and `ElectingServer.swift` routes events to it.
//
// On a first reading, skip the reason for `Configuration.groups`: a cluster has several sets of voters only in lesson
// 5.
//
// Known limits:
// - A leader that is cut off does not notice, and a server that returns from a partition can depose a healthy leader.
//   Lesson 7 addresses both.

import Holes
import Vocabulary

/// A server's term, vote and role, and the rules for changing them (§5.1, §5.2, and the voter's side of §5.4.1).
///
/// This type has no timers and sends no messages. The caller passes in the last log position and the configuration.
///
/// Invariants, which also hold across crashes:
/// 1. `term` never decreases.
/// 2. Within a term, `vote` changes at most once, from nil to a server.
/// 3. A candidate or leader has voted for itself.
/// 4. A leader has received votes from a quorum of the configuration for its term.
public struct Election: Hashable, Sendable {
  /// This server's ID.
  public let id: ServerID
  /// The latest term the server has seen: the paper's `currentTerm`.
  public private(set) var term: Term
  /// The candidate this server voted for in the current term, if any: the paper's `votedFor`.
  public private(set) var vote: ServerID?
  /// The server's role in the current term.
  public private(set) var role: Role

  /// Creates the state of a starting server: a follower with the term and vote recovered from disk (§5.2).
  public init(_ id: ServerID, recovering state: PersistentState) {
    self.id = id
    // A server that forgot its vote could vote twice in the same term.
    term = state.term
    vote = state.vote
    role = .follower(of: nil)
  }

  /// Whether this server is the leader.
  public var isLeader: Bool { role == .leader }

  /// Adopts the term of an incoming message if it is higher than the current term (Figure 2, All Servers).
  ///
  /// On entering a higher term, the server clears its vote and becomes a follower with no known leader. A lower or
  /// equal term has no effect.
  public mutating func observe(_ newer: Term) {
    hole("1.2")
  }

  /// Becomes a follower with no known leader, keeping the current term and vote.
  public mutating func stepDown() {
    role = .follower(of: nil)
  }

  /// Starts an election by incrementing the term and voting for this server (Figure 2, Candidates).
  ///
  /// The server becomes a candidate whose only vote is its own. If that vote is already a quorum, it becomes leader
  /// immediately.
  public mutating func start(in configuration: Configuration) {
    hole("1.3")
  }

  /// Grants or refuses a vote, and returns a reply with this server's term (Figure 2, RequestVote RPC).
  ///
  /// The caller has already passed the request's term to `observe`. The server grants and records the vote if, and only
  /// if, all of these conditions hold:
  /// - The request is from the current term.
  /// - The server has not voted for a different candidate in this term.
  /// - The candidate's log is at least as up-to-date as this server's log, which ends at `last` (§5.4.1).
  ///
  /// A candidate may retry its request, because messages can be lost. The same conditions apply to a retry.
  public mutating func receiveRequestVote(
    _ request: RequestVote, from candidate: ServerID, last: LogPosition
  ) -> RequestVote.Reply {
    return hole("1.4", RequestVote.Reply(term: term, granted: false))
  }

  /// Counts a granted vote, and becomes leader once the votes form a quorum (§5.2).
  ///
  /// The caller has already passed the reply's term to `observe`. Only a candidate counts votes, and only votes from
  /// its current term. Each voter counts once, even if its reply is duplicated. A refusal changes nothing.
  public mutating func receiveRequestVoteReply(
    _ reply: RequestVote.Reply, from voter: ServerID, in configuration: Configuration
  ) {
    hole("1.5")
  }

  /// Becomes a follower of `leader` and returns true if `leaderTerm` is the current term (§5.2).
  ///
  /// The caller has already passed `leaderTerm` to `observe`. A candidate also becomes a follower, and the vote never
  /// changes. The method returns false and changes nothing if the sender's term is stale, or if this server is itself
  /// the leader, since a term cannot have two leaders.
  public mutating func follow(_ leader: ServerID, in leaderTerm: Term) -> Bool {
    return hole("1.6", false)
  }

  /// Becomes leader if `votes` is a quorum. Otherwise becomes, or remains, a candidate with these votes.
  private mutating func count(_ votes: ServerSet, in configuration: Configuration) {
    role = configuration.hasQuorum(votes) ? .leader : .candidate(votes: votes)
  }
}
