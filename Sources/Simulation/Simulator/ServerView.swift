import Vocabulary

/// What a server shows of itself, for the checkers, for a trace, and for people: Figure 2's state, and what later
/// lessons add to it.
public struct ServerView: Hashable, Sendable {
  /// The latest term the server has seen: the paper's `currentTerm`.
  public let term: Term
  /// The candidate that received its vote in this term: the paper's `votedFor`.
  public let vote: ServerID?
  /// Its role in this term.
  public let role: Role
  /// The position of its last entry.
  public let last: LogPosition
  /// The position before the first entry that it still holds.
  public let base: LogPosition
  /// The highest index it knows to be committed.
  public let commitIndex: Index
  /// The configuration that is in force, or nil for a server whose configuration never changes.
  public let configuration: Configuration?
  /// The index of that configuration's entry, or zero if it is not in the log.
  public let configurationIndex: Index
  /// Leader stickiness (§6): whether the server leads, or received a message of its leader within the minimum election
  /// timeout.
  public let isSticky: Bool
  /// What a leader knows of its followers' logs, in the order of their identifiers. Empty for every other server.
  public let followers: [Status.Follower]

  /// What a server shows.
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

  /// What a server shows.
  @inlinable
  public init<Server: RaftServer>(of server: borrowing Server) {
    self.init(server.status, base: server.base, membership: server.membership)
  }

  /// Whether the server leads.
  public var isLeader: Bool { role == .leader }
}
