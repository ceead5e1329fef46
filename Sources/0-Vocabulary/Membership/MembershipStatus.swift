/// What a server shows of its cluster's membership (§6).
public struct MembershipStatus: Hashable, Sendable {
  /// The configuration that is in force: the latest in the log, or the one before the log's first entry.
  public let configuration: Configuration
  /// The index of its entry, or the index before the log's first entry if it is not in the log.
  public let index: Index
  /// Leader stickiness (§6): whether the server leads, or received a message of its leader within the minimum election
  /// timeout. Meanwhile it ignores RequestVote.
  public let isSticky: Bool

  /// The status of a server by whose log `configuration` is in force.
  public init(configuration: Configuration, index: Index, isSticky: Bool) {
    self.configuration = configuration
    self.index = index
    self.isSticky = isSticky
  }
}
