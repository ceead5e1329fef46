import KeyValue
import Vocabulary

// `Node` requires the interface of lesson 7's server. These wrappers adapt the servers of earlier lessons: each one
// adds a missing operation that always refuses.

/// A wrapper that adds operations to a server and forwards everything else to it.
public protocol ServerExtension: RaftServer {
  associatedtype Inner: RaftServer
  /// The wrapped server.
  var inner: Inner { get set }
  /// Wraps a server that was started with this configuration.
  init(_ inner: Inner, in configuration: Configuration)
}

/// Adapts lesson 1's server, which has no log, by refusing all commands.
public struct WithoutLog<Inner: RaftServer>: ServerExtension, ReplicatedLog {
  /// The wrapped server.
  public var inner: Inner

  /// Wraps a server.
  public init(_ inner: Inner, in configuration: Configuration) { self.inner = inner }

  /// Refuses the command.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    (.refused(leader: inner.status.role.followed), [])
  }
}

/// Adapts a server of lessons 1 to 4, whose configuration is fixed, by refusing all membership changes.
public struct WithoutChanges<Inner: ReplicatedLog>: ServerExtension, Reconfigurable {
  /// The wrapped server.
  public var inner: Inner
  /// The configuration with which the server was started.
  public let configuration: Configuration

  /// Wraps a server.
  public init(_ inner: Inner, in configuration: Configuration) {
    self.inner = inner
    self.configuration = configuration
  }

  /// Whether the wrapped server compacts its log.
  public static var compactsLog: Bool { Inner.compactsLog }

  /// Always zero, because the configuration is not stored in the log.
  public var configurationIndex: Index { .zero }

  /// Appends a command to the log if the server is the leader.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { inner.propose(command) }

  /// Refuses the change.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) { (.refused(.unchanged), []) }

  /// Refuses the change.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { (.refused(.unchanged), []) }
}

/// Adapts a server of lessons 1 to 6 by refusing all leadership transfers.
public struct WithoutTransfers<Inner: Reconfigurable>: ServerExtension, LeadershipTransferring {
  /// The wrapped server.
  public var inner: Inner

  /// Wraps a server.
  public init(_ inner: Inner, in configuration: Configuration) { self.inner = inner }

  /// Whether the wrapped server compacts its log.
  public static var compactsLog: Bool { Inner.compactsLog }

  /// The current configuration.
  public var configuration: Configuration { inner.configuration }

  /// The log index of the current configuration.
  public var configurationIndex: Index { inner.configurationIndex }

  /// Appends a command to the log if the server is the leader.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { inner.propose(command) }

  /// Handles a membership change request.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) { inner.change(change) }

  /// Forces a new set of voters.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { inner.resetPeers(to: voters) }

  /// Refuses the transfer.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    (.refused(.noCandidate), [])
  }
}

extension ServiceServer: LeadershipTransferring where Server: LeadershipTransferring {
  /// Forwards a leadership transfer to the wrapped server.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    handle { server in server.transferLeadership(to: target) }
  }
}

extension ServerExtension {
  /// Starts the wrapped server.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Self, [Effect]) {
    let (inner, effects) = try Inner.boot(id, in: configuration, settings: settings, from: disk)
    return (Self(inner, in: configuration), effects)
  }

  /// Handles a message.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    inner.receive(message, from: sender)
  }
  /// Handles a client's request.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    inner.receive(request, from: client)
  }
  /// Handles an expired timer.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { inner.timerFired(timer) }
  /// Replaces the log through `index` with a snapshot.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    inner.compact(through: index, data)
  }

  /// The state that must survive a crash.
  public var persistent: PersistentState { inner.persistent }
  /// The server's role, term and log indexes (Figure 2).
  public var status: Status { inner.status }
  /// The position just before the first entry in the log.
  public var base: LogPosition { inner.base }
  /// The current configuration, or nil if the membership is fixed.
  public var membership: MembershipStatus? { inner.membership }
  /// A snapshot of the state machine, if the server contains one.
  public var stateMachineSnapshot: (last: Index, data: [UInt8])? { inner.stateMachineSnapshot }
  /// Why the state machine cannot continue, or nil if it is healthy.
  public var stateMachineFailure: String? { inner.stateMachineFailure }
  /// Whether the server manages its own storage.
  public static var writesToDisk: Bool { Inner.writesToDisk }
  /// Whether the server contains its state machine.
  public static var holdsStateMachine: Bool { Inner.holdsStateMachine }
}
