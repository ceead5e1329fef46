/// The state of a replicated service, with the commands that change it and the queries that read it.
///
/// Every server applies the same commands in the same order, and must reach the same state. `init()`, `apply` and
/// `answer` may therefore depend only on the state and their arguments: never on a clock, a random number, a global
/// variable, or the iteration order of a `Set` or `Dictionary`. Each call must take much less than an election timeout.
///
/// The state must have value semantics, because snapshots are taken from a copy on another thread. If it is `Codable`,
/// the snapshot requirements have default implementations. If it has no queries, omit `answer`.
public protocol ReplicatedStateMachine: Sendable {
  /// A request that may change the state. It is stored in the log, so later versions must still decode and apply it.
  associatedtype Command: Codable & Sendable
  /// The result of a command. An expected failure, such as an overdrawn account, is a result too.
  associatedtype Output: Codable & Sendable
  /// A request that only reads the state. It bypasses the log.
  associatedtype Query: Codable & Sendable = Never
  /// The result of a query.
  associatedtype Answer: Codable & Sendable = Never

  /// Creates the initial state. A cluster records it once, so a later change affects only new clusters.
  init()

  /// Executes a committed command.
  ///
  /// It runs on every server, and again after a restart, so it must change only the state. For side effects, record a
  /// job in the state, and let an observer of `RaftNode.states` claim it with a command. A crash can make a job run
  /// twice, so make it idempotent.
  ///
  /// - Parameter position: 1 for the cluster's first command, and one more for each later command. It is the same on
  ///   every server, and survives restarts and changes of leader, so it can serve as a fencing token. Restoring a
  ///   backup moves it ahead, beyond the positions of the lost commands.
  mutating func apply(_ command: Command, at position: Int) -> Output

  /// Answers a query from the current state.
  func answer(_ query: Query) -> Answer

  /// Encodes the state. Equal states must have equal snapshots. If it throws, or the result cannot be restored, the
  /// server keeps its log and reports `RaftStatus.snapshotFailure`.
  func snapshot() throws -> [UInt8]

  /// Restores the state from a snapshot of this or an earlier version. A server that cannot load its stored
  /// state or its leader's stops.
  init(snapshot: [UInt8]) throws
}

extension ReplicatedStateMachine where Query == Never, Answer == Never {
  /// A state machine without queries never has to answer one.
  public func answer(_ query: Never) -> Never {}
}

extension ReplicatedStateMachine where Self: Codable {
  /// Encodes the state as JSON, with every `Set` and `Dictionary` in sorted order.
  public func snapshot() throws -> [UInt8] { try CanonicalJSON.encode(self) }

  /// Decodes the state from JSON.
  public init(snapshot: [UInt8]) throws { self = try CanonicalJSON.decode(snapshot) }
}
