/// A server that supports changing the cluster's membership at run time (§6; lesson 5 and later).
public protocol Reconfigurable: CompactedLog {
  /// The server's current configuration, which is the latest one in its log.
  var configuration: Configuration { get }

  /// The index of the configuration's entry or, if that entry is not in the log, the index of the log's base.
  var configurationIndex: Index { get }

  /// Handles an administrator's membership change request.
  ///
  /// Accepting a change only starts it. `Effect.announce` reports the outcome later.
  mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect])

  /// Forces a new set of voters without the agreement of a majority. This is the last resort after a majority of the
  /// servers is permanently lost.
  ///
  /// *This can lose committed entries and split the cluster in two.* This server's log becomes authoritative, so
  /// entries stored only on the lost servers disappear. A server outside `voters` that is still running, or that comes
  /// back, keeps its old configuration and may commit different entries at the same indexes. First shut those servers
  /// down permanently. Then call this method on exactly one server: the survivor with the most up-to-date log.
  ///
  /// The request is refused with `notMember` if `voters` does not include this server.
  mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect])
}

/// A membership change request.
public enum MembershipChange: Hashable, Sendable {
  /// Add this server to the voters.
  case add(ServerID)
  /// Remove this server from the voters.
  case remove(ServerID)
  /// Replace the voters with these servers.
  case replace(with: ServerSet)
  /// Make exactly these servers the learners, demoting any that are voters (lesson 7 and later). A lesson 5 server
  /// refuses with `unchanged`.
  case setLearners(ServerSet)
}

/// The immediate reply to a membership change request.
public enum ChangeAnswer: Hashable, Sendable {
  /// The change has started.
  case accepted
  /// The request was refused, and the configuration is unchanged.
  case refused(Refusal)

  /// The reason for refusing a change. If several apply, `tooEarly` takes precedence, followed by `anotherChange`.
  public enum Refusal: Hashable, Sendable {
    /// The server is not the leader. The associated value is the current leader, if known.
    case notLeader(ServerID?)
    /// Another change is in progress. Try again when it completes.
    case anotherChange
    /// The leader has not yet committed an entry from its own term. Try again shortly.
    case tooEarly
    /// The server to add is already a voter.
    case alreadyMember(ServerID)
    /// The server to remove is not a voter, or `resetPeers` was called on a server outside the new set of voters.
    case notMember(ServerID)
    /// The request would not change the configuration.
    case unchanged
    /// The change would leave the cluster without voters or, from lesson 7 on, without a quorum of voters that have
    /// replied to the leader recently. In the second case, try again when more servers are reachable.
    case noVoterLeft
    /// The change adds or removes several servers, but the configured method is `singleServer`.
    case moreThanOne
    /// A leadership transfer is in progress. Try again when it ends (lesson 7 and later).
    case leadershipTransfer
    /// `resetPeers` was called on a server that is the leader or still hears from one, so the majority is not lost
    /// (lesson 7 and later).
    case leaderIsAlive
  }
}

/// The outcome of a membership change that was accepted.
public enum ChangeOutcome: Hashable, Sendable {
  /// The change completed, and this configuration is committed.
  case done(Configuration)
  /// The change was aborted because these servers did not catch up with the log. The configuration is unchanged.
  case notCaughtUp(ServerSet)
  /// The leader was deposed. The next leader will either complete the change or undo it.
  case undecided
}

extension MembershipChange: CustomStringConvertible {
  /// A short description of the request.
  public var description: String {
    switch self {
    case .add(let id): "add \(id)"
    case .remove(let id): "remove \(id)"
    case .replace(let voters): "replace the voters with \(voters)"
    case .setLearners(let learners): "make \(learners) the learners"
    }
  }
}

extension ChangeAnswer: CustomStringConvertible {
  /// A short description of the reply.
  public var description: String {
    switch self {
    case .accepted: "accepted"
    case .refused(let refusal): "refused: \(refusal)"
    }
  }
}

extension ChangeAnswer.Refusal: CustomStringConvertible {
  /// A short description of the reason.
  public var description: String {
    switch self {
    case .notLeader(nil): "no leader is known"
    case .notLeader(let leader?): "\(leader) is the leader"
    case .anotherChange: "another change is in progress"
    case .tooEarly: "the leader has not committed an entry in its term yet"
    case .alreadyMember(let id): "\(id) is already a voter"
    case .notMember(let id): "\(id) is not a voter"
    case .unchanged: "nothing would change"
    case .noVoterLeft: "no voter or no active quorum would be left"
    case .moreThanOne: "more than one server would be added or removed"
    case .leadershipTransfer: "a leadership transfer is in progress"
    case .leaderIsAlive: "the cluster has a leader"
    }
  }
}

extension ChangeOutcome: CustomStringConvertible {
  /// A short description of the outcome.
  public var description: String {
    switch self {
    case .done(let configuration): "done, the voters are \(configuration)"
    case .notCaughtUp(let servers): "aborted, \(servers) did not catch up"
    case .undecided: "undecided, the leader was deposed"
    }
  }
}
