/// A server that replicates a log of commands (lesson 2 and later).
public protocol ReplicatedLog: RaftServer {
  /// Appends a command to the log if the server is the leader.
  ///
  /// An accepted command is not yet committed, and the leader may be deposed before it commits. The command has
  /// committed once an entry is applied *at the returned position*. If an entry from another term is applied at that
  /// index, the command was lost.
  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect])
}

extension ReplicatedLog {
  /// Appends a command to the log only if the server is the leader of the given term.
  ///
  /// Use this method for a command that depends on a decision made as the leader of that term. In a later term the
  /// decision may be outdated, because another leader may have acted in between (braft, `Task.expected_term`).
  public mutating func propose(_ command: [UInt8], expecting term: Term) -> (Proposal, [Effect]) {
    let status = status
    guard status.isLeader, status.term == term else { return (.refused(leader: status.role.followed), []) }
    return propose(command)
  }
}

/// A server's immediate reply to a proposed command.
public enum Proposal: Hashable, Sendable {
  /// The leader appended the command at this position.
  case accepted(at: LogPosition)
  /// The server is not the leader. `leader` is the current leader, if known.
  case refused(leader: ServerID?)
  /// The server is the leader, but temporarily accepts no commands (lesson 7 and later).
  case postponed(Postponement)
}

extension Proposal: CustomStringConvertible {
  /// A short description of the reply.
  public var description: String {
    switch self {
    case .accepted(let position): "accepted at \(position)"
    case .refused(nil): "refused, no leader is known"
    case .refused(let leader?): "refused, \(leader) is the leader"
    case .postponed(let reason): "postponed, \(reason)"
    }
  }
}
