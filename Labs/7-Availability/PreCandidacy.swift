import Holes
import LeaderElection
import Vocabulary

/// PreVote: before a server increments its term, it checks that a quorum would vote for it (thesis §9.6).
///
/// A partitioned or removed server cannot win an election. Without PreVote it would still increment its term at every
/// timeout, and that higher term would depose a healthy leader when the server reconnects. With PreVote its term does
/// not change.
///
/// A server becomes a pre-candidate when it sends its PreVote requests, and remains one *only while its term, vote and
/// role are unchanged*. If it follows a leader, grants a vote or adopts a newer term, its PreVote round therefore ends
/// implicitly, and no event handler has to reset this state.
public struct PreCandidacy: Hashable, Sendable {
  /// The servers that would vote for this server, including the server itself.
  public private(set) var supporters: ServerSet = []
  /// The number of the latest PreVote round. Replies from earlier rounds are stale.
  private var number = RequestNumber.zero
  /// The server's term, vote and role at the start of the latest round.
  private var asked: Election?
  /// The server's term, vote and role when it last refused a candidate whose log was less up-to-date than its own.
  private var contested: Election?

  /// Creates the state of a server that has not started a PreVote round.
  public init() {}

  // MARK: The voter

  /// Returns whether a server in `term`, whose log ends at `last`, grants a PreVote request.
  ///
  /// The server grants the request if it is for a term newer than `term` and the sender's log is at least as up-to-date
  /// as the server's own. The server cannot have voted in a newer term yet. A grant is not a promise: the server may
  /// grant several requests, and its term, vote and timers do not change.
  public static func grants(_ question: PreVote, in term: Term, last: LogPosition) -> Bool {
    return hole("7.1", false)
  }

  // MARK: The pre-candidate

  /// Starts a PreVote round with a new number, and sends every other voter a request for the next term. Records
  /// `election` in `asked`, and resets `supporters` to just this server. `last` is the position of the server's last
  /// entry.
  public mutating func ask(
    _ election: Election, last: LogPosition, in configuration: Configuration, into effects: inout Effects
  ) {
    hole("7.2")
    // If this term was contested, the server has since followed a leader or voted, so the record is obsolete.
    contested = nil
  }

  /// Adds `voter` to the supporters if it granted the request, the reply belongs to the latest round, and the server is
  /// still a pre-candidate.
  public mutating func receive(_ reply: PreVote.Reply, from voter: ServerID, _ election: Election) {
    hole("7.3")
  }

  /// Returns whether the server is still a pre-candidate and a quorum supports it, so that it can start an election.
  public func hasSucceeded(_ election: Election, in configuration: Configuration) -> Bool {
    asked == election && configuration.hasQuorum(supporters)
  }

  // MARK: Servers without PreVote

  /// Saves `election` in `contested` if `request` is for the current term and the candidate's log is less up-to-date
  /// than this server's log, which ends at `last`. The server may then skip PreVote (`isContested`).
  ///
  /// This server refuses such a candidate, and the others may too. The candidate has already forced a new term, so
  /// there is no leader left for PreVote to protect.
  public mutating func observe(_ request: RequestVote, _ election: Election, last: LogPosition) {
    hole("7.4")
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
