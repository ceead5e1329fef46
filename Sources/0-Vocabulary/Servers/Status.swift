/// The role of a server in its term (§5.1, Figure 4).
public enum Role: Hashable, Sendable {
  /// The server replies to candidates and leaders. The leader is nil until the server hears from it.
  case follower(of: ServerID?)
  /// The server is requesting votes. `votes` contains the votes received so far, including its own.
  case candidate(votes: ServerSet)
  /// The server won the election for its term.
  case leader
}

/// A summary of a server's state from Figure 2, for the host, the checkers and status displays.
public struct Status: Hashable, Sendable {
  /// The latest term the server has seen: the paper's `currentTerm`.
  public var term: Term
  /// The candidate that the server voted for in this term: the paper's `votedFor`.
  public var vote: ServerID?
  /// The server's role in this term.
  public var role: Role
  /// The position of the last log entry.
  public var last: LogPosition
  /// The highest index known to be committed.
  public var commitIndex: Index
  /// The replication progress of each follower, sorted by identifier. Empty unless the server is the leader.
  public var followers: [Follower]

  /// A leader's view of one follower's log (Figure 2, "volatile state on leaders").
  public struct Follower: Hashable, Sendable {
    /// The follower's identifier.
    public let id: ServerID
    /// The highest index at which the follower's log is known to match the leader's.
    public let matchIndex: Index
    /// The index of the next entry to send.
    public let nextIndex: Index

    /// Creates a follower's progress.
    public init(id: ServerID, matchIndex: Index, nextIndex: Index) {
      self.id = id
      self.matchIndex = matchIndex
      self.nextIndex = nextIndex
    }
  }

  /// Creates a status.
  public init(
    term: Term, vote: ServerID?, role: Role, last: LogPosition, commitIndex: Index,
    followers: [Follower] = []
  ) {
    self.term = term
    self.vote = vote
    self.role = role
    self.last = last
    self.commitIndex = commitIndex
    self.followers = followers
  }

  /// Whether the server is the leader.
  public var isLeader: Bool { role == .leader }
}

extension Role {
  /// The leader that this follower knows of. Nil if the leader is unknown or the server is not a follower.
  public var followed: ServerID? {
    if case .follower(let leader) = self { leader } else { nil }
  }
}

extension Role: CustomStringConvertible {
  /// A short description of the role.
  public var description: String {
    switch self {
    case .follower(nil): "a follower"
    case .follower(let leader?): "a follower of \(leader)"
    case .candidate(let votes): "a candidate with votes from \(votes)"
    case .leader: "the leader"
    }
  }
}
