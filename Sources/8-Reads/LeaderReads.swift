import Vocabulary

/// Everything about reads that exists only while a server leads.
public struct LeaderReads: Hashable, Sendable {
  /// The term that it leads.
  public let term: Term
  /// The leader's first entry.
  private let first: Index
  /// The rounds in which the leadership is confirmed.
  public var rounds: ReadRounds
  /// For how long it needs no confirmation.
  public var lease: LeaderLease

  /// A leadership that begins, with an entry of its own at `first`.
  public init(by leader: ServerID, in term: Term, first: Index, _ settings: Settings) {
    self.term = term
    self.first = first
    rounds = ReadRounds(by: leader, in: term)
    lease = LeaderLease(settings)
  }

  /// Whether everything that was ever committed is known to be, if the log is committed up to `commitIndex`.
  ///
  /// A new leader's log holds all committed entries, but the leader does not know how far they go. It knows when an
  /// entry of its own is committed (§5.4.2, §8). Until then a read could return an old value.
  public func knowsCommitted(_ commitIndex: Index) -> Bool {
    // hole 8.10: return false
    commitIndex >= first
    // end of hole 8.10
  }
}
