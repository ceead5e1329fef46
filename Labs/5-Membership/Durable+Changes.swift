import Persistence
import Snapshots
import Vocabulary

// `Durable` forwards membership changes to the server that it wraps and persists the resulting state.

extension Durable: Reconfigurable where Server: Reconfigurable {
  /// The current configuration: the latest one in the log, whether or not it is committed.
  public var configuration: Configuration { server.configuration }

  /// The log index of the current configuration, or the index of `base` if the log contains no configuration.
  public var configurationIndex: Index { server.configurationIndex }

  /// Handles an administrator's request to change the membership.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    handle { server in server.change(change) }
  }

  /// Forces the cluster's voters to be `voters`, without the agreement of a majority.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) {
    handle { server in server.resetPeers(to: voters) }
  }
}
