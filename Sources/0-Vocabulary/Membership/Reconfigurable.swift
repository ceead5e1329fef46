/// A server whose cluster membership can be changed while it runs (§6, from lesson 5 on).
public protocol Reconfigurable: CompactedLog {
  /// The configuration that is in force at this server: the latest in its log.
  var configuration: Configuration { get }

  /// The index of that configuration in the log, or the index before the log's first entry if it is not in the log.
  var configurationIndex: Index { get }

  /// Handles an administrator's membership change request.
  ///
  /// An accepted change is not made yet. `Effect.announce` reports its outcome.
  mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect])

  /// Declares these servers to be the cluster, without a majority: the last resort when a majority is lost for good.
  ///
  /// *This can lose committed entries, and can make two clusters of one.* Whatever this server holds becomes the log;
  /// entries that only lost servers held are gone. A server outside `voters` that still runs, or comes back, keeps its
  /// old configuration and may commit other entries at the same indexes. So shut those servers down for good first,
  /// choose the survivor with the most up-to-date log, and call this on that one only.
  ///
  /// It is refused as `notMember` if the server itself is not in `voters`.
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
  /// Exactly these servers are learners. A voter among them does not vote any more (from lesson 7 on; a server of
  /// lesson 5 answers `unchanged`).
  case setLearners(ServerSet)
}

/// The immediate answer to a membership change request.
public enum ChangeAnswer: Hashable, Sendable {
  /// The change is under way.
  case accepted
  /// Nothing changes.
  case refused(Refusal)

  /// Why a change is refused. Of several reasons, `tooEarly` comes first, and then `anotherChange`.
  public enum Refusal: Hashable, Sendable {
    /// The server does not lead. The associated value is the leader that it knows, or nil.
    case notLeader(ServerID?)
    /// Another change is under way. Try again when it is done.
    case anotherChange
    /// The leader has not committed an entry of its own term yet. Try again in a moment.
    case tooEarly
    /// The server votes already.
    case alreadyMember(ServerID)
    /// The server does not vote, so it cannot be removed; or `resetPeers` was called on a server that is not in the new
    /// cluster.
    case notMember(ServerID)
    /// Exactly these servers vote already.
    case unchanged
    /// No voter would be left.
    case noVoterLeft
    /// By the settings only one server at a time may be added or removed.
    case moreThanOne
    /// The leadership is being transferred. Try again when that has ended (from lesson 7 on).
    case leadershipTransfer
    /// `resetPeers` was called on a server that leads, or that receives messages of its leader: a majority is not lost
    /// (from lesson 7 on).
    case leaderIsAlive
  }
}

/// The outcome of a membership change that was accepted.
public enum ChangeOutcome: Hashable, Sendable {
  /// The change is made: this configuration is committed.
  case done(Configuration)
  /// The change is given up, and the configuration stays as it was: these servers did not catch up with the log.
  case notCaughtUp(ServerSet)
  /// The leader was deposed. The next leader completes the change or undoes it.
  case undecided
}

extension MembershipChange: CustomStringConvertible {
  /// The request in a few words.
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
  /// The answer in a few words.
  public var description: String {
    switch self {
    case .accepted: "accepted"
    case .refused(let refusal): "refused: \(refusal)"
    }
  }
}

extension ChangeAnswer.Refusal: CustomStringConvertible {
  /// The reason in a few words.
  public var description: String {
    switch self {
    case .notLeader(nil): "no leader is known"
    case .notLeader(let leader?): "\(leader) is the leader"
    case .anotherChange: "another change is in progress"
    case .tooEarly: "the leader has not committed an entry in its term yet"
    case .alreadyMember(let id): "\(id) is already a voter"
    case .notMember(let id): "\(id) is not a voter"
    case .unchanged: "nothing would change"
    case .noVoterLeft: "no voter would be left"
    case .moreThanOne: "more than one server would be added or removed"
    case .leadershipTransfer: "a leadership transfer is in progress"
    case .leaderIsAlive: "the cluster has a leader"
    }
  }
}

extension ChangeOutcome: CustomStringConvertible {
  /// The outcome in a few words.
  public var description: String {
    switch self {
    case .done(let configuration): "done, the voters are \(configuration)"
    case .notCaughtUp(let servers): "aborted, \(servers) did not catch up"
    case .undecided: "undecided, the leader was deposed"
    }
  }
}
