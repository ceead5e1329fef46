/// A request that asks whether the sender could win an election, sent before it starts one (thesis §9.6; lesson 7 and
/// later).
///
/// The term in the request has not started yet, so receivers do not adopt it.
public struct PreVote: Hashable, Sendable {
  /// The term of the proposed election: the sender's current term plus one.
  public let term: Term
  /// The sender's sequence number for this PreVote. The reply echoes it.
  public let number: RequestNumber
  /// The position of the sender's last entry.
  public let last: LogPosition

  /// Creates a PreVote for `term` from a server whose log ends at `last`.
  public init(term: Term, number: RequestNumber, last: LogPosition) {
    self.term = term
    self.number = number
    self.last = last
  }

  /// Creates the reply to this request. `term` is the receiver's current term.
  public func reply(granted: Bool, in term: Term) -> Reply { Reply(term: term, number: number, granted: granted) }

  /// The reply to a PreVote. Granting a PreVote does not cast a vote.
  public struct Reply: Hashable, Sendable {
    /// The receiver's current term.
    public let term: Term
    /// The number of the request.
    public let number: RequestNumber
    /// Whether the receiver would vote for the sender.
    public let granted: Bool

    /// Creates a reply to request `number`. `term` is the receiver's current term.
    public init(term: Term, number: RequestNumber, granted: Bool) {
      self.term = term
      self.number = number
      self.granted = granted
    }
  }
}
