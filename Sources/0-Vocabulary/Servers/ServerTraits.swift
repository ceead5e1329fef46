/// What later lessons add to the contract between a server and its host.
///
/// Each requirement has a default: the answer of a server that does not have the feature. So a lesson defines what it
/// adds and nothing else, and a host can ask any server without knowing its lesson.
public protocol ServerTraits: Hashable, Sendable {
  /// Whether the server writes its persistent state to its disk itself. Otherwise the host keeps `persistent` across a
  /// crash (from lesson 3 on).
  static var writesToDisk: Bool { get }

  /// Whether the server compacts its log and installs snapshots (from lesson 4 on).
  static var compactsLog: Bool { get }

  /// The position before the first entry that the server still holds (from lesson 4 on).
  var base: LogPosition { get }

  /// Discards the log up to an entry, of which the state machine has taken a snapshot (from lesson 4 on).
  mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect])

  /// Which configuration is in force, or nil for a server whose configuration never changes (from lesson 5 on).
  var membership: MembershipStatus? { get }

  /// Whether a state machine is part of the server. Otherwise the host has one beside it (from lesson 6 on).
  static var holdsStateMachine: Bool { get }

  /// A snapshot of the state machine that is part of the server, and the index of the last entry that it applied (from
  /// lesson 6 on).
  var stateMachineSnapshot: (last: Index, data: [UInt8])? { get }

  /// The client that goes with the server (from lesson 6 on).
  associatedtype Client: ServiceClient = NoClient

  /// Handles a client's request (from lesson 6 on).
  mutating func receive(_ request: Request, from client: ClientID) -> [Effect]
}

extension ServerTraits {
  /// The host keeps the persistent state.
  public static var writesToDisk: Bool { false }
  /// The log is never compacted.
  public static var compactsLog: Bool { false }
  /// The log holds all entries that there ever were.
  public var base: LogPosition { .origin }
  /// Nothing is discarded.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    (.outdated(by: base), [])
  }
  /// The configuration never changes.
  public var membership: MembershipStatus? { nil }
  /// The host has the state machine.
  public static var holdsStateMachine: Bool { false }
  /// The host has the state machine.
  public var stateMachineSnapshot: (last: Index, data: [UInt8])? { nil }
  /// A server without a service ignores clients.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] { [] }
}
