import Vocabulary

// Everything else is forwarded to the server inside.

extension ServiceServer {
  /// The client that goes with the server.
  public typealias Client = KeyValue.Client

  /// Appends bytes to the log, without the checks that a client's request goes through.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    handle { server in server.propose(command) }
  }

  /// Handles an administrator's membership change request.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    handle { server in server.change(change) }
  }

  /// Declares these servers to be the cluster.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) {
    handle { server in server.resetPeers(to: voters) }
  }

  /// The state machine is part of the server.
  public static var holdsStateMachine: Bool { true }
  /// Whether the server inside writes to its disk.
  public static var writesToDisk: Bool { Server.writesToDisk }

  /// The persistent state of the server inside.
  public var persistent: PersistentState { server.persistent }
  /// The status of the server inside.
  public var status: Status { server.status }
  /// The position before the first entry that the server inside still holds.
  public var base: LogPosition { server.base }
  /// The configuration of the server inside, for its host.
  public var membership: MembershipStatus? { server.membership }
  /// The configuration that is in force at the server inside.
  public var configuration: Configuration { server.configuration }
  /// The index of that configuration.
  public var configurationIndex: Index { server.configurationIndex }
}
