import Vocabulary

// Everything else is forwarded to the inner server.

extension Durable {
  /// The client that goes with the inner server.
  public typealias Client = Server.Client

  /// The server writes to its disk itself.
  public static var writesToDisk: Bool { true }

  /// What the server must not lose in a crash.
  public var persistent: PersistentState { server.persistent }

  /// What Figure 2 says about the server.
  public var status: Status { server.status }

  /// Whether the inner server compacts its log.
  public static var compactsLog: Bool { Server.compactsLog }

  /// The position before the first entry that the inner server still holds.
  public var base: LogPosition { server.base }

  /// Discards the log up to an entry, of which the state machine has taken a snapshot.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    handle { server in server.compact(through: index, data) }
  }

  /// Which configuration is in force.
  public var membership: MembershipStatus? { server.membership }

  /// Whether a state machine is part of the inner server.
  public static var holdsStateMachine: Bool { Server.holdsStateMachine }

  /// A snapshot of that state machine.
  public var stateMachineSnapshot: (last: Index, data: [UInt8])? { server.stateMachineSnapshot }
}
