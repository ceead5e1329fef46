/// A leader sends a chunk of its snapshot to a follower whose next entry its log no longer holds (Figure 13,
/// InstallSnapshot RPC).
///
/// The paper's `leaderId` is the message's sender.
public struct InstallSnapshot: Hashable, Sendable {
  /// The leader's term.
  public let term: Term
  /// Which of the leadership's requests this is. The reply echoes it.
  public let number: RequestNumber
  /// What the snapshot replaces: the paper's `lastIncludedIndex`, `lastIncludedTerm`, and `lastConfig`.
  public let snapshot: SnapshotMetadata
  /// Where in the snapshot the chunk begins, in bytes.
  public let offset: Int
  /// The bytes of the chunk.
  public let data: [UInt8]
  /// Whether this is the last chunk: the paper's `done`.
  public let isLast: Bool

  /// The chunk of a snapshot that begins at `offset`.
  public init(
    term: Term, number: RequestNumber = .zero, snapshot: SnapshotMetadata, offset: Int, data: [UInt8], isLast: Bool
  ) {
    self.term = term
    self.number = number
    self.snapshot = snapshot
    self.offset = offset
    self.data = data
    self.isLast = isLast
  }

  /// Which bytes of the snapshot the chunk holds, and whether it is the last.
  var bytes: String { "\(offset)–\(offset + data.count)\(isLast ? ", last chunk" : "")" }

  /// The reply of a receiver that is in `term`.
  public func reply(_ outcome: Reply.Outcome, in term: Term) -> Reply {
    Reply(term: term, number: number, outcome: outcome)
  }

  /// The reply to a leader.
  public struct Reply: Hashable, Sendable {
    /// The outcome of the request. Figure 13's reply holds the term alone; with the outcome a leader can continue where
    /// the follower is.
    public enum Outcome: Hashable, Sendable {
      /// The receiver holds the first `bytes` bytes of the snapshot that ends at `last`.
      case received(last: LogPosition, bytes: Int)
      /// The receiver's state includes all entries up to this index, which is the snapshot's last, even if the receiver
      /// holds more.
      case installed(through: Index)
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
