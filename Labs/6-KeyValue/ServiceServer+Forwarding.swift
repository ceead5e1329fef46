import Vocabulary

// These members forward to the wrapped server.

extension ServiceServer {
  /// The client type for this service.
  public typealias Client = KeyValue.Client

  /// Appends raw bytes to the log, bypassing the checks that apply to client requests.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    handle { server in server.propose(command) }
  }

  /// Handles an administrator's membership change request.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    handle { server in server.change(change) }
  }

  /// Forces the configuration to consist of `voters`, without the agreement of a majority.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) {
    handle { server in server.resetPeers(to: voters) }
  }

  /// Always true: this server contains its own state machine.
  public static var holdsStateMachine: Bool { true }
  /// Whether the wrapped server writes to its disk.
  public static var writesToDisk: Bool { Server.writesToDisk }

  /// The wrapped server's persistent state.
  public var persistent: PersistentState { server.persistent }
  /// The wrapped server's status.
  public var status: Status { server.status }
  /// The position just before the first entry that is still in the log.
  public var base: LogPosition { server.base }
  /// The wrapped server's membership status, for use by the host.
  public var membership: MembershipStatus? { server.membership }
  /// The wrapped server's current configuration.
  public var configuration: Configuration { server.configuration }
  /// The log index of the current configuration.
  public var configurationIndex: Index { server.configurationIndex }
}
