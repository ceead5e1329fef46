/// A server whose leader can hand its leadership to another voter (thesis §3.10, from lesson 7 on).
public protocol LeadershipTransferring: Reconfigurable {
  /// Handles an administrator's request to transfer the leadership to `target`, or, if that is nil, to the voter that
  /// is most likely to take it over.
  ///
  /// An accepted transfer is not made yet. `Effect.reportTransfer` reports its outcome. Meanwhile the leader accepts no
  /// commands and no membership changes.
  mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect])
}

/// The immediate answer to a request to transfer the leadership.
public enum TransferAnswer: Hashable, Sendable {
  /// The transfer to this server is under way.
  case accepted(to: ServerID)
  /// The leadership stays where it is.
  case refused(Refusal)

  /// Why a transfer is refused.
  public enum Refusal: Hashable, Sendable {
    /// The server does not lead. The associated value is the leader that it knows, or nil.
    case notLeader(ServerID?)
    /// The server leads already.
    case leadsAlready
    /// The server does not vote: it is a learner, was removed, or is unknown.
    case notVoter(ServerID)
    /// No target was named, and no other voter has replied to the leader in this period of its quorum check or in the
    /// one before. A leader checks this before all other reasons.
    case noCandidate
    /// The leadership is being transferred to this server. Try again when that has ended.
    case anotherTransfer(to: ServerID)
    /// A membership change is under way. Try again when it is done.
    case membershipChange
  }
}

/// The outcome of a transfer that was accepted.
public enum TransferOutcome: Hashable, Sendable {
  /// The server does not lead any more. Its successor is the target, unless the election had another winner.
  case steppedDown(for: ServerID)
  /// The target did not take over within an election timeout. The server leads on, and accepts commands again.
  case givenUp(ServerID)
}

extension TransferAnswer: CustomStringConvertible {
  /// The answer in a few words.
  public var description: String {
    switch self {
    case .accepted(let target): "accepted, to \(target)"
    case .refused(let refusal): "refused: \(refusal)"
    }
  }
}

extension TransferAnswer.Refusal: CustomStringConvertible {
  /// The reason in a few words.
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
  /// The outcome in a few words.
  public var description: String {
    switch self {
    case .steppedDown(let target): "the leader has stepped down for \(target)"
    case .givenUp(let target): "aborted, \(target) did not take over"
    }
  }
}
