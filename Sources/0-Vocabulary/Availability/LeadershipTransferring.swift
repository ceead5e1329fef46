/// A server that can transfer its leadership to another voter (thesis §3.10; lesson 7 and later).
public protocol LeadershipTransferring: Reconfigurable {
  /// Handles an administrator's request to transfer leadership to `target`. If `target` is nil, the leader picks the
  /// voter that is most likely to take over.
  ///
  /// Accepting a transfer only starts it. `Effect.reportTransfer` reports the outcome later. Until then, the leader
  /// accepts no commands or membership changes.
  mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect])
}

/// The immediate reply to a leadership transfer request.
public enum TransferAnswer: Hashable, Sendable {
  /// The transfer to this server has started.
  case accepted(to: ServerID)
  /// The request was refused, and the leader is unchanged.
  case refused(Refusal)

  /// The reason for refusing a transfer.
  public enum Refusal: Hashable, Sendable {
    /// The server is not the leader. The associated value is the current leader, if known.
    case notLeader(ServerID?)
    /// The target is already the leader.
    case leadsAlready
    /// The target is not a voter. It is a learner, was removed, or is unknown.
    case notVoter(ServerID)
    /// No target was given, and no other voter has replied to the leader in the current or previous quorum check
    /// period. This reason takes precedence over `anotherTransfer` and `membershipChange`.
    case noCandidate
    /// A transfer to this server is already in progress. Try again when it ends.
    case anotherTransfer(to: ServerID)
    /// A membership change is in progress. Try again when it completes.
    case membershipChange
  }
}

/// The outcome of a transfer that was accepted.
public enum TransferOutcome: Hashable, Sendable {
  /// The leader stepped down. The target succeeds it unless another server wins the election.
  case steppedDown(for: ServerID)
  /// The target did not take over within an election timeout. The server remains the leader and accepts commands again.
  case givenUp(ServerID)
}

extension TransferAnswer: CustomStringConvertible {
  /// A short description of the reply.
  public var description: String {
    switch self {
    case .accepted(let target): "accepted, to \(target)"
    case .refused(let refusal): "refused: \(refusal)"
    }
  }
}

extension TransferAnswer.Refusal: CustomStringConvertible {
  /// A short description of the reason.
  public var description: String {
    switch self {
    case .notLeader(nil): "no leader is known"
    case .notLeader(let leader?): "\(leader) is the leader"
    case .leadsAlready: "the server is already the leader"
    case .notVoter(let id): "\(id) is not a voter"
    case .noCandidate: "no other voter has replied recently"
    case .anotherTransfer(let target): "a leadership transfer to \(target) is in progress"
    case .membershipChange: "a membership change is in progress"
    }
  }
}

extension TransferOutcome: CustomStringConvertible {
  /// A short description of the outcome.
  public var description: String {
    switch self {
    case .steppedDown(let target): "the leader has stepped down for \(target)"
    case .givenUp(let target): "aborted, \(target) did not take over"
    }
  }
}
