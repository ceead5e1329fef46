import Vocabulary

/// A server's observable state, for checkers, traces and displays: the state from Figure 2 and the additions of later
/// lessons.
public struct ServerView: Hashable, Sendable {
  /// The latest term the server has seen: the paper's `currentTerm`.
  public let term: Term
  /// The candidate that the server voted for in this term: the paper's `votedFor`.
  public let vote: ServerID?
  /// The server's role in this term.
  public let role: Role
  /// The position of the last log entry.
  public let last: LogPosition
  /// The position just before the first entry that is still in the log.
  public let base: LogPosition
  /// The highest index known to be committed.
  public let commitIndex: Index
  /// The current configuration, or nil if the server does not support membership changes.
  public let configuration: Configuration?
  /// The index of that configuration (see `MembershipStatus.index`), or zero if `configuration` is nil.
  public let configurationIndex: Index
  /// Whether the server is the leader or has heard from its leader within the minimum election timeout (leader
  /// stickiness, §6).
  public let isSticky: Bool
  /// The replication progress of each follower, sorted by identifier. Empty unless the server is the leader.
  public let followers: [Status.Follower]

  /// Creates a view from a server's status.
  public init(_ status: Status, base: LogPosition = .origin, membership: MembershipStatus? = nil) {
    term = status.term
    vote = status.vote
    role = status.role
    last = status.last
    self.base = base
    commitIndex = status.commitIndex
    configuration = membership?.configuration
    configurationIndex = membership?.index ?? .zero
    isSticky = membership?.isSticky ?? false
    followers = status.followers
  }

  /// Captures the current state of a server.
  @inlinable
  public init<Server: RaftServer>(of server: borrowing Server) {
    self.init(server.status, base: server.base, membership: server.membership)
  }

  /// Whether the server is the leader.
  public var isLeader: Bool { role == .leader }
}
