/// A leader asks a voter whether there is a newer leader (thesis §6.4; etcd's MsgHeartbeat, from lesson 8 on).
///
/// The message says nothing about the log. It restarts no timer.
public struct ConfirmLeadership: Hashable, Sendable {
  /// The leader's term.
  public let term: Term
  /// The round to which the question belongs, from 1 on. The reply echoes it.
  public let round: RequestNumber

  /// The question of the leader of `term` in a round.
  public init(term: Term, round: RequestNumber) {
    self.term = term
    self.round = round
  }

  /// The reply of a receiver that is in `term`.
  ///
  /// The reply to a question of another term names no round. The sender may lead again by now, in the receiver's term,
  /// and would take it for a reply in one of its new rounds.
  public func reply(in term: Term) -> Reply { Reply(term: term, round: term == self.term ? round : .zero) }

  /// The reply to the question. If its term is the leader's, the voter knows no newer leader.
  public struct Reply: Hashable, Sendable {
    /// The voter's current term.
    public let term: Term
    /// The round of the question; zero if the question was of another term.
    public let round: RequestNumber

    /// A reply in this round, of a voter that is in `term`.
    public init(term: Term, round: RequestNumber) {
      self.term = term
      self.round = round
    }
  }
}
