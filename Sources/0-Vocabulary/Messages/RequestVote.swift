/// A candidate's request for a vote (Figure 2, RequestVote RPC).
///
/// The paper's `candidateId` is the message's sender.
public struct RequestVote: Hashable, Sendable {
  /// The candidate's term.
  public let term: Term
  /// The position of the candidate's last entry: the paper's `lastLogTerm` and `lastLogIndex`.
  public let last: LogPosition

  /// Creates a request for a vote in `term` from a candidate whose log ends at `last`.
  public init(term: Term, last: LogPosition) {
    self.term = term
    self.last = last
  }

  /// The reply to a RequestVote request.
  public struct Reply: Hashable, Sendable {
    /// The voter's current term. A granted vote is valid only in this term.
    public let term: Term
    /// Whether the vote is granted: the paper's `voteGranted`.
    public let granted: Bool

    /// Creates a reply. `term` is the voter's current term.
    public init(term: Term, granted: Bool) {
      self.term = term
      self.granted = granted
    }
  }
}
