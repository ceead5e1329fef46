/// A server that also replicates commands (from lesson 2 on).
public protocol ReplicatedLog: RaftServer {
  /// Appends a command to the log, if the server leads.
  ///
  /// An accepted command is not committed yet: the leader may be deposed first. It is committed when an entry is
  /// applied *at the position that was returned*. If another entry is applied at that index, the command is lost.
  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect])

  /// Converts the commands and the snapshot from a journal in format 1 to the encoding that this server uses.
  ///
  /// `Durable` calls it before it rewrites such a journal. All servers must convert the same entry to the same bytes.
  ///
  /// - Throws: `BootFailure`, if the state cannot be converted. The journal is unchanged then.
  static func upgradeFormat1(_ state: PersistentState, settings: Settings) throws(BootFailure) -> PersistentState
}

extension ReplicatedLog {
  /// A server that does not interpret commands or snapshots has nothing to convert.
  public static func upgradeFormat1(
    _ state: PersistentState, settings: Settings
  ) throws(BootFailure) -> PersistentState {
    state
  }

  /// Appends a command to the log, if the server leads in this term.
  ///
  /// A caller that has decided something as the leader of one term must not propose it as the leader of a later one:
  /// another leader may have decided otherwise in between (braft, `Task.expected_term`).
  public mutating func propose(_ command: [UInt8], expecting term: Term) -> (Proposal, [Effect]) {
    let status = status
    guard status.isLeader, status.term == term else { return (.refused(leader: status.role.followed), []) }
    return propose(command)
  }
}

/// The answer to a proposed command.
public enum Proposal: Hashable, Sendable {
  /// The leader appended it at this position.
  case accepted(at: LogPosition)
  /// The server does not lead. `leader` is the leader that it knows, or nil.
  case refused(leader: ServerID?)
  /// The server leads, and accepts no command at the moment (from lesson 7 on).
  case postponed(Postponement)
}

extension Proposal: CustomStringConvertible {
  /// The answer in a few words.
  public var description: String {
    switch self {
    case .accepted(let position): "accepted at \(position)"
    case .refused(nil): "refused, no leader is known"
    case .refused(let leader?): "refused, \(leader) is the leader"
    case .postponed(let reason): "postponed, \(reason)"
    }
  }
}
