import LeaderElection
import Vocabulary

/// PreVote: a server asks whether a quorum would vote for it, before it raises its term (thesis §9.6).
///
/// A server that was cut off, or was removed, cannot win. Without the question it would raise its term at every
/// timeout, and depose a healthy leader with it when it comes back. With the question its term stays as it is.
///
/// A server is a pre-candidate from its question on, *for as long as its term, its vote and its role stay the same*: it
/// is none any more when it has followed a leader, voted for a candidate, or adopted a newer term. So no event has to
/// end a pre-candidacy.
public struct PreCandidacy: Hashable, Sendable {
  /// The servers that would vote for this one, with itself.
  public private(set) var supporters: ServerSet = []
  /// The number of the latest question. Replies to earlier ones are about another moment.
  private var number = RequestNumber.zero
  /// The server's term, vote and role when it asked.
  private var asked: Election?
  /// The server's term, vote and role when it received a RequestVote of a candidate that it cannot vote for.
  private var contested: Election?

  /// The server has not asked yet.
  public init() {}

  // MARK: The voter

  /// Whether a server that is in `term`, and whose log ends at `last`, would vote for the sender of the question.
  ///
  /// It would if the question is about a newer term, in which it has not voted yet, and if the sender's log is at least
  /// as up-to-date. It promises nothing: it may say so to several servers, and its term, its vote and its timers stay
  /// as they are.
  public static func grants(_ question: PreVote, in term: Term, last: LogPosition) -> Bool {
    // hole 7.1: return false
    question.term > term && question.last >= last
    // end of hole 7.1
  }

  // MARK: The pre-candidate

  /// Asks every other voter about an election in the next term, for a server whose log ends at `last`.
  public mutating func ask(
    _ election: Election, last: LogPosition, in configuration: Configuration, into effects: inout Effects
  ) {
    // hole 7.2
    number = number.next
    supporters = [election.id]
    asked = election
    let question = PreVote(term: election.term.next, number: number, last: last)
    for voter in configuration.voters.subtracting([election.id]) { effects.send(.preVote(question), to: voter) }
    // end of hole 7.2
    // If a candidate was refused in this term, the server has followed a leader or voted since.
    contested = nil
  }

  /// Counts a reply to the latest question, if the server is still a pre-candidate.
  public mutating func receive(_ reply: PreVote.Reply, from voter: ServerID, _ election: Election) {
    // hole 7.3
    guard asked == election, reply.number == number, reply.granted else { return }
    supporters.insert(voter)
    // end of hole 7.3
  }

  /// Whether it is time for an election: the server is a pre-candidate, and a quorum would vote for it.
  public func hasSucceeded(_ election: Election, in configuration: Configuration) -> Bool {
    asked == election && configuration.hasQuorum(supporters)
  }

  // MARK: Servers without PreVote

  /// Notes a candidate of the server's own term.
  ///
  /// If the candidate's log is less up-to-date than this server's, which ends at `last`, it receives no vote here, and
  /// perhaps nowhere. It has raised the term already, so the question would protect no leader.
  public mutating func observe(_ request: RequestVote, _ election: Election, last: LogPosition) {
    // hole 7.4
    if request.term == election.term, request.last < last { contested = election }
    // end of hole 7.4
  }

  /// Whether the server may start its next election without asking, because a candidate that it cannot vote for has
  /// begun one, and nothing has come of it.
  ///
  /// A server that does not know PreVote ignores the question. If such servers are needed for a quorum, and only this
  /// server's log is complete enough, no other way leads to a leader. It works once: the election changes the term.
  public func isContested(_ election: Election) -> Bool {
    contested == election && election.role.followed == nil
  }
}
