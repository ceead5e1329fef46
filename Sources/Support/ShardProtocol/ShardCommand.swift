import Vocabulary

/// A command that a user submits to a client of the sharded store.
///
/// An invalid command is refused. The outcome is `.unknown` only if a duplicate table has forgotten the client.
public enum ShardCommand: Hashable, Sendable {
  /// An encoded `StoreCommand`. If it is executed, the outcome is `ShardReply.result`.
  case store([UInt8])
  /// A reconfiguration. Its outcome is `ShardReply.version`, reported once the map of that version has become current.
  case admin(AdminCommand)
}

/// An administrator's command. Each one except `resume` creates one new map, even if no shard moves.
///
/// A command is also refused if a group that would receive shards does not respond before the map is pending.
public enum AdminCommand: Hashable, Sendable {
  /// Adds a group and rebalances. It is refused if the group's number is below 1 or in use, if it has no servers, or if
  /// one of them belongs to the directory or to another group. The reference client also refuses it unless the group
  /// responds, and all of the listed servers are its voters.
  case join(ShardGroup)
  /// Removes a group and rebalances. It is refused if the group is unknown or is the last one.
  case leave(group: Int)
  /// Assigns one shard to a group, and changes nothing else. It is refused if the group is unknown.
  case move(shard: Int, to: Int)
  /// Completes the pending map and reports its version, or reports the current version if no map is pending.
  case resume
}

extension CallOutcome {
  /// The outcome of a `ShardCommand` that was executed.
  public init(_ reply: ShardReply) { self = .done(reply.bytes) }
}

extension ShardReply {
  /// Decodes the reply in an outcome. Returns nil if there is none.
  public init?(_ outcome: CallOutcome) {
    guard case .done(let bytes) = outcome else { return nil }
    self.init(bytes: bytes)
  }
}
