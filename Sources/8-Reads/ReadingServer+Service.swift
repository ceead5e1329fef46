import KeyValue
import Vocabulary

// Everything else is forwarded to the service inside.

extension ReadingServer {
  /// The client that goes with the server.
  public typealias Client = ReadingClient<Machine>

  /// Appends bytes to the log.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    handle { service in service.propose(command) }
  }

  /// Discards the log up to an entry, of which the state machine has taken a snapshot.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    handle { service in service.compact(through: index, data) }
  }

  /// Handles an administrator's membership change request.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    handle { service in service.change(change) }
  }

  /// Declares these servers to be the cluster, without a majority.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) {
    handle { service in service.resetPeers(to: voters) }
  }

  /// Converts the commands and the snapshot from a journal in format 1.
  public static func upgradeFormat1(
    _ state: PersistentState, settings: Settings
  ) throws(BootFailure) -> PersistentState {
    try ServiceServer<Machine, Server>.upgradeFormat1(state, settings: settings)
  }

  /// The state machine is part of the server.
  public static var holdsStateMachine: Bool { true }
  /// Whether the server inside writes to its disk.
  public static var writesToDisk: Bool { Server.writesToDisk }
  /// The serialized replicated state, and the index of the last entry that was applied.
  public var stateMachineSnapshot: (last: Index, data: [UInt8])? { service.stateMachineSnapshot }
  /// What the server must not lose in a crash.
  public var persistent: PersistentState { service.persistent }
  /// What Figure 2 says about the server.
  public var status: Status { service.status }
  /// The position before the first entry that the server still holds.
  public var base: LogPosition { service.base }
  /// The configuration that is in force.
  public var configuration: Configuration { service.configuration }
  /// The index of that configuration.
  public var configurationIndex: Index { service.configurationIndex }
}
