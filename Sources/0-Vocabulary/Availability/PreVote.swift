/// A server asks whether it would be elected, before it starts an election (thesis §9.6, from lesson 7 on).
///
/// The question is about a term that has not begun. No server adopts it.
public struct PreVote: Hashable, Sendable {
  /// The term of the election: the one after the sender's.
  public let term: Term
  /// Which of the sender's questions this is. The reply echoes it.
  public let number: RequestNumber
  /// The position of the sender's last entry.
  public let last: LogPosition

  /// The question whether a server whose log ends at `last` would be elected in `term`.
  public init(term: Term, number: RequestNumber, last: LogPosition) {
    self.term = term
    self.number = number
    self.last = last
  }

  /// The reply of a receiver that is in `term`.
  public func reply(granted: Bool, in term: Term) -> Reply { Reply(term: term, number: number, granted: granted) }

  /// The reply to a PreVote. It is no vote.
  public struct Reply: Hashable, Sendable {
    /// The receiver's current term.
    public let term: Term
    /// The number of the question.
    public let number: RequestNumber
    /// Whether the receiver would vote for the sender.
    public let granted: Bool

    /// A reply to the question `number`, of a receiver that is in `term`.
    public init(term: Term, number: RequestNumber, granted: Bool) {
      self.term = term
      self.number = number
      self.granted = granted
    }
  }
}
