/// A leader's request that a follower start an election immediately and take over (thesis §3.10; lesson 7 and later).
public struct TimeoutNow: Hashable, Sendable {
  /// The leader's term.
  public let term: Term

  /// Creates a request from the leader of `term`.
  public init(term: Term) {
    self.term = term
  }
}
