/// A server's view of cluster membership (§6).
public struct MembershipStatus: Hashable, Sendable {
  /// The current configuration: the latest one in the log or, if the log has none, the snapshot's or the initial one.
  public let configuration: Configuration
  /// The index of the configuration's entry or, if that entry is not in the log, the index of the log's base.
  public let index: Index
  /// Whether the server is the leader or has heard from its leader within the minimum election timeout. While this is
  /// true, the server ignores RequestVote (leader stickiness, §6).
  public let isSticky: Bool

  /// Creates a membership status.
  public init(configuration: Configuration, index: Index, isSticky: Bool) {
    self.configuration = configuration
    self.index = index
    self.isSticky = isSticky
  }
}
