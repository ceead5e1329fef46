/// The role of a server in its term (§5.1, Figure 4).
public enum Role: Hashable, Sendable {
  /// The server replies to candidates and leaders. It knows its leader after the first message of that leader.
  case follower(of: ServerID?)
  /// The server requests votes, and has these, its own among them.
  case candidate(votes: ServerSet)
  /// The server received the votes of a quorum.
  case leader
}

/// Figure 2's state of a server, as the host, the checkers, and people see it.
public struct Status: Hashable, Sendable {
  /// The latest term the server has seen: the paper's `currentTerm`.
  public var term: Term
  /// The candidate that received its vote in this term: the paper's `votedFor`.
  public var vote: ServerID?
  /// Its role in this term.
  public var role: Role
  /// The position of its last entry.
  public var last: LogPosition
  /// The highest index it knows to be committed.
  public var commitIndex: Index
  /// What a leader knows of its followers' logs, in the order of their identifiers. Empty for every other server.
  public var followers: [Follower]

  /// What a leader knows of a follower's log (Figure 2, volatile state on leaders).
  public struct Follower: Hashable, Sendable {
    /// The follower.
    public let id: ServerID
    /// The index up to which its log is known to match the leader's.
    public let matchIndex: Index
    /// The index of the next entry to send.
    public let nextIndex: Index

    /// A follower whose log matches the leader's up to `matchIndex`.
    public init(id: ServerID, matchIndex: Index, nextIndex: Index) {
      self.id = id
      self.matchIndex = matchIndex
      self.nextIndex = nextIndex
    }
  }

  /// The status of a server.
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

  /// Whether the server leads.
  public var isLeader: Bool { role == .leader }
}

extension Role {
  /// The leader that a follower knows, or nil.
  public var followed: ServerID? {
    if case .follower(let leader) = self { leader } else { nil }
  }
}

extension Role: CustomStringConvertible {
  /// The role in a few words.
  public var description: String {
    switch self {
    case .follower(nil): "a follower"
    case .follower(let leader?): "a follower of \(leader)"
    case .candidate(let votes): "a candidate with votes from \(votes)"
    case .leader: "the leader"
    }
  }
}
