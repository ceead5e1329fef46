import KeyValue
import Vocabulary

// A process expects of its server what lesson 7's server can do. The servers of earlier lessons run in a process too:
// each of these types adds one thing that a lesson does not have yet, by refusing it.

/// A server around another one, to which it forwards everything that it does not add.
public protocol ServerExtension: RaftServer {
  associatedtype Inner: RaftServer
  /// The server inside.
  var inner: Inner { get set }
  /// Wraps a server that was started with this configuration.
  init(_ inner: Inner, in configuration: Configuration)
}

/// Lesson 1's server with a log to which nothing is appended.
public struct WithoutLog<Inner: RaftServer>: ServerExtension, ReplicatedLog {
  /// The server inside.
  public var inner: Inner

  /// Wraps a server.
  public init(_ inner: Inner, in configuration: Configuration) { self.inner = inner }

  /// Refuses the command.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    (.refused(leader: inner.status.role.followed), [])
  }
}

/// A server of lessons 1 to 4, whose configuration never changes.
public struct WithoutChanges<Inner: ReplicatedLog>: ServerExtension, Reconfigurable {
  /// The server inside.
  public var inner: Inner
  /// The configuration with which the server was started.
  public let configuration: Configuration

  /// Wraps a server.
  public init(_ inner: Inner, in configuration: Configuration) {
    (self.inner, self.configuration) = (inner, configuration)
  }

  /// Whether the server inside compacts its log.
  public static var compactsLog: Bool { Inner.compactsLog }

  /// The configuration is not in the log.
  public var configurationIndex: Index { .zero }

  /// Appends a command to the log, if the server leads.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { inner.propose(command) }

  /// Refuses the change.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) { (.refused(.unchanged), []) }

  /// Refuses the change.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { (.refused(.unchanged), []) }
}

/// A server of lessons 1 to 6, which cannot hand its leadership over.
public struct WithoutTransfers<Inner: Reconfigurable>: ServerExtension, LeadershipTransferring {
  /// The server inside.
  public var inner: Inner

  /// Wraps a server.
  public init(_ inner: Inner, in configuration: Configuration) { self.inner = inner }

  /// Whether the server inside compacts its log.
  public static var compactsLog: Bool { Inner.compactsLog }

  /// The configuration that is in force.
  public var configuration: Configuration { inner.configuration }

  /// Its index in the log.
  public var configurationIndex: Index { inner.configurationIndex }

  /// Appends a command to the log, if the server leads.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { inner.propose(command) }

  /// Handles a membership change request.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) { inner.change(change) }

  /// Declares these servers to be the cluster.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { inner.resetPeers(to: voters) }

  /// Refuses the transfer.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    (.refused(.noCandidate), [])
  }
}

extension ServiceServer: LeadershipTransferring where Server: LeadershipTransferring {
  /// Hands the leadership over as the server inside does.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    handle { server in server.transferLeadership(to: target) }
  }
}

extension ServerExtension {
  /// Starts the server inside.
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
  /// Handles a timeout.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { inner.timerFired(timer) }
  /// Discards the beginning of the log.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    inner.compact(through: index, data)
  }

  /// What the server must not lose in a crash.
  public var persistent: PersistentState { inner.persistent }
  /// What Figure 2 says about the server.
  public var status: Status { inner.status }
  /// The position before the first entry that the server still holds.
  public var base: LogPosition { inner.base }
  /// Which configuration is in force, or nil if it never changes.
  public var membership: MembershipStatus? { inner.membership }
  /// A snapshot of the state machine, if that is part of the server.
  public var stateMachineSnapshot: (last: Index, data: [UInt8])? { inner.stateMachineSnapshot }
  /// Whether the server writes to its disk itself.
  public static var writesToDisk: Bool { Inner.writesToDisk }
  /// Whether a state machine is part of the server.
  public static var holdsStateMachine: Bool { Inner.holdsStateMachine }
}
