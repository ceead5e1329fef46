/// A leader's request to a voter for confirmation that the leader's term is still current (thesis §6.4; lesson 8). etcd
/// uses MsgHeartbeat for this purpose.
///
/// The message carries no log information and restarts no timer.
public struct ConfirmLeadership: Hashable, Sendable {
  /// The leader's term.
  public let term: Term
  /// The confirmation round, starting at 1. The reply echoes it.
  public let round: RequestNumber

  /// Creates a request for the given round.
  public init(term: Term, round: RequestNumber) {
    self.term = term
    self.round = round
  }

  /// Creates the reply to this request. `term` is the receiver's current term.
  ///
  /// If the request is from a different term, the reply has round zero. The sender may since have become the leader of
  /// the receiver's term, and could otherwise mistake the reply for a confirmation of one of its new rounds.
  public func reply(in term: Term) -> Reply { Reply(term: term, round: term == self.term ? round : .zero) }

  /// The reply to a ConfirmLeadership request. If its term equals the leader's, the voter knows of no newer leader.
  public struct Reply: Hashable, Sendable {
    /// The voter's current term.
    public let term: Term
    /// The round of the request, or zero if the request was from a different term.
    public let round: RequestNumber

    /// Creates a reply. `term` is the voter's current term.
    public init(term: Term, round: RequestNumber) {
      self.term = term
      self.round = round
    }
  }
}
