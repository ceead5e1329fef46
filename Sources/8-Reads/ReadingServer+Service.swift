import KeyValue
import Vocabulary

// These members forward to the wrapped service.

extension ReadingServer {
  /// The client type for this service.
  public typealias Client = ReadingClient<Machine>

  /// Appends raw bytes to the log.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    handle { service in service.propose(command) }
  }

  /// Discards the log through `index`, given a snapshot of the state machine at that index.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    handle { service in service.compact(through: index, data) }
  }

  /// Handles an administrator's membership change request.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    handle { service in service.change(change) }
  }

  /// Forces the configuration to consist of `voters`, without the agreement of a majority.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) {
    handle { service in service.resetPeers(to: voters) }
  }

  /// Always true: this server contains its own state machine.
  public static var holdsStateMachine: Bool { true }
  /// Whether the wrapped server writes to its disk.
  public static var writesToDisk: Bool { Server.writesToDisk }
  /// The index of the last applied entry, and the serialized replicated state at that index.
  public var stateMachineSnapshot: (last: Index, data: [UInt8])? { service.stateMachineSnapshot }
  /// Why the state machine cannot continue, or nil if it is healthy.
  public var stateMachineFailure: String? { service.stateMachineFailure }
  /// The state that must survive a crash.
  public var persistent: PersistentState { service.persistent }
  /// The server's Raft state, as defined in Figure 2.
  public var status: Status { service.status }
  /// The position just before the first entry that is still in the log.
  public var base: LogPosition { service.base }
  /// The current configuration.
  public var configuration: Configuration { service.configuration }
  /// The log index of the current configuration.
  public var configurationIndex: Index { service.configurationIndex }
}
