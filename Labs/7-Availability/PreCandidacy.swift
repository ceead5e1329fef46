// The Availability module is lesson 7: the cluster keeps working through partial partitions and maintenance.
//
// Lesson 5's server is safe, but one badly connected server can keep it from making progress. With PreVote, a server
// that cannot win starts no election. With CheckQuorum, a leader that hears from no quorum steps down. A leadership
// transfer replaces a leader without waiting for a timeout.
//
// Start with `PreCandidacy` below, then read `QuorumCheck.swift` and `LeadershipTransfer.swift`. `Tenure.swift` has
// `LeaderState`, and `AvailableServer.swift` is best read as a diff from lesson 5's server.
//
// On a first reading, skip the section "Servers without PreVote", the backpressure in `UncommittedSize.swift`, and the
// extensions of `Configuration` and `Durable`.
//
// Known limits:
// - PreVote makes a needless election rare, not impossible. It shows only that a server could have won when it asked.
// - CheckQuorum can take two periods to notice a fault.
// - A large command can starve beside small ones (see `UncommittedSize`).
// - A voter that was demoted to a learner starts elections unless it knows that the demotion is committed, which it
//   can forget in a restart. It may win, and then steps down after its first commit.
// - An interrupted promotion can leave a connected majority without a leader. A server that already counts the learner
//   as a voter needs its vote, and cannot get it if the learner's log is newer. The learner itself starts no elections.
//   The cluster then waits for a failed voter to return, or for `resetPeers`.

import Holes
import LeaderElection
import Vocabulary

/// PreVote: before a server increments its term, it checks that a quorum would vote for it (thesis §9.6).
///
/// A partitioned or removed server cannot win an election. Without PreVote it would still increment its term at every
/// timeout, and that higher term would depose a healthy leader when the server reconnects. With PreVote its term does
/// not change while it is cut off.
///
/// A *round* is one set of requests and their replies. It is in progress until the next round starts, and *only while
/// the server's term, vote and role are unchanged*. A round therefore ends implicitly, and no event handler has to
/// reset this state. A server with a round in progress is a *pre-candidate*.
public struct PreCandidacy: Hashable, Sendable {
  /// The servers that support the latest round. They include the server that started it, even if that is not a voter.
  public private(set) var supporters: ServerSet = []
  /// The number of the latest round.
  private var number = RequestNumber.zero
  /// The server's term, vote and role at the start of the latest round.
  private var asked: Election?
  /// The server's term, vote and role when a vote request last contested its term (`observe`).
  private var contested: Election?

  /// Creates the state of a server that has not started a PreVote round.
  public init() {}

  // MARK: The voter

  /// Returns whether a server in `term`, whose log ends at `last`, grants a PreVote request (thesis §9.6).
  ///
  /// A grant means that lesson 1's rules are certain to let this server vote for the sender in the proposed election,
  /// whomever it has voted for so far. Leader stickiness is the caller's concern.
  public static func grants(_ question: PreVote, in term: Term, last: LogPosition) -> Bool {
    return hole("7.1", false)
  }

  // MARK: The pre-candidate

  /// Starts a round that proposes this server's next election, with one request to every other voter (thesis §9.6). The
  /// server's log ends at `last`. Nothing from an earlier round since the server booted may count toward this one,
  /// however long it is delayed.
  public mutating func ask(
    _ election: Election, last: LogPosition, in configuration: Configuration, into effects: inout Effects
  ) {
    // If this term was contested, the server has since followed a leader or voted, so the record is obsolete.
    contested = nil
    hole("7.2")
  }

  /// Handles a reply from `voter`. A grant for the round in progress makes it a supporter, and no other reply changes
  /// anything. `election` is the server's current state, in which it has already adopted the reply's term if that is
  /// newer.
  public mutating func receive(_ reply: PreVote.Reply, from voter: ServerID, _ election: Election) {
    hole("7.3")
  }

  /// Returns whether the server is still a pre-candidate and a quorum supports it, so that it can start an election.
  public func hasSucceeded(_ election: Election, in configuration: Configuration) -> Bool {
    asked == election && configuration.hasQuorum(supporters)
  }

  // MARK: Servers without PreVote

  /// Takes note of a vote request that the server has just answered. The server's log ends at `last`.
  ///
  /// The request *contests* the current term if it shows that this term has a candidate whose log disqualifies it from
  /// getting this server's vote (§5.4.1). See `isContested` for the consequence.
  public mutating func observe(_ request: RequestVote, _ election: Election, last: LogPosition) {
    // The other voters may refuse this candidate too. It has already forced a new term, so there is no leader left for
    // PreVote to protect. A request from an older term belongs to an election that is over.
    if request.term == election.term, request.last < last { contested = election }
  }

  /// Returns whether the server may skip PreVote for its next election. It may if it refused a candidate with an
  /// outdated log in this term, follows no leader, and has not changed its vote or role since the refusal.
  ///
  /// Servers that do not implement PreVote ignore its requests. If a quorum needs those servers and only this server's
  /// log is up-to-date enough to win, skipping PreVote is the only way to elect a leader. The exception applies only
  /// once, because the election changes the term.
  public func isContested(_ election: Election) -> Bool {
    contested == election && election.role.followed == nil
  }
}
