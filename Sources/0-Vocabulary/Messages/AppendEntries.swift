/// A leader sends entries, or none as a heartbeat (Figure 2, AppendEntries RPC).
///
/// The paper's `leaderId` is the message's sender.
public struct AppendEntries: Hashable, Sendable {
  /// The leader's term.
  public let term: Term
  /// Which of the leadership's requests this is. The reply echoes it.
  public let number: RequestNumber
  /// The position just before the new entries: the paper's `prevLogTerm` and `prevLogIndex`.
  public let previous: LogPosition
  /// The entries to store after `previous`.
  public let entries: [Entry]
  /// The leader's commit index when it sends the request: the paper's `leaderCommit`. A reply is counted before
  /// anything is sent.
  public let commitIndex: Index

  /// A request of the leader of `term` to store `entries` after `previous`.
  public init(
    term: Term, number: RequestNumber = .zero, previous: LogPosition, entries: [Entry] = [], commitIndex: Index
  ) {
    self.term = term
    self.number = number
    self.previous = previous
    self.entries = entries
    self.commitIndex = commitIndex
  }

  /// The index of the last entry of the request, or that of `previous` if there are no entries.
  public var lastIndex: Index { previous.index.advanced(by: entries.count) }

  /// The reply of a receiver that is in `term`.
  public func reply(_ outcome: Reply.Outcome, in term: Term) -> Reply {
    Reply(term: term, number: number, outcome: outcome)
  }

  /// The reply to a leader.
  public struct Reply: Hashable, Sendable {
    /// The outcome of the request. It says which entries it is about, so that a late or duplicate reply does no harm.
    public enum Outcome: Hashable, Sendable {
      /// The receiver's log matches the leader's up to this index.
      case matched(through: Index)
      /// The receiver has no entry at the request's `previous`, which is `at`.
      ///
      /// `hint` is the highest position of the receiver's log that the leader's log may hold too. The paper's reply has
      /// no hint, but the end of §5.3 describes it: the leader can skip a whole term at a time.
      case conflict(at: LogPosition, hint: LogPosition)
      /// The receiver does not follow the sender: its own term, which is the reply's `term`, is newer, or it leads that
      /// term itself.
      case refused
    }

    /// The receiver's current term.
    public let term: Term
    /// The number of the request.
    public let number: RequestNumber
    /// The outcome of the request.
    public let outcome: Outcome

    /// A reply to the request `number`, of a receiver that is in `term`.
    public init(term: Term, number: RequestNumber = .zero, outcome: Outcome) {
      self.term = term
      self.number = number
      self.outcome = outcome
    }
  }
}
