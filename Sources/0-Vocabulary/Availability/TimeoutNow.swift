/// A leader asks a follower to start an election at once, and to succeed it (thesis §3.10, from lesson 7 on).
public struct TimeoutNow: Hashable, Sendable {
  /// The leader's term.
  public let term: Term

  /// The request of the leader of `term`.
  public init(term: Term) {
    self.term = term
  }
}
