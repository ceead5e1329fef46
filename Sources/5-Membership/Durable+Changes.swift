import Persistence
import Snapshots
import Vocabulary

// A durable server changes its cluster's membership as the inner server does.

extension Durable: Reconfigurable where Server: Reconfigurable {
  /// The configuration that is in force.
  public var configuration: Configuration { server.configuration }

  /// Its index in the log.
  public var configurationIndex: Index { server.configurationIndex }

  /// Handles an administrator's membership change request.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    handle { server in server.change(change) }
  }

  /// Declares these servers to be the cluster, without a majority.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) {
    handle { server in server.resetPeers(to: voters) }
  }
}
