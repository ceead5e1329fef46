import Bytes
import Vocabulary

/// A deterministic state machine, which executes commands in log order and returns a result for each (Figure 1).
///
/// All servers must reach the same state. A command's effect may therefore depend only on the current state and the
/// command itself, never on a clock, a random number or the iteration order of a hash table.
///
/// Every server executes each command, and does so again after a restart unless a snapshot covers it. `apply` must
/// therefore change only the state. Side effects, such as sending mail, belong in the client that receives the result.
public protocol StateMachine: Hashable, Sendable {
  /// Creates the initial state.
  init()

  /// Restores a state from the bytes that `serialized` returned.
  ///
  /// - Throws: `Undecodable` if the bytes are malformed.
  init(serialized bytes: [UInt8]) throws(Undecodable)

  /// The serialized state. Equal states serialize to equal bytes.
  var serialized: [UInt8] { get }

  /// Executes committed commands in order and returns one result per command.
  ///
  /// Commands arrive in batches so that a state machine that writes to disk can do so once per batch. Batching must not
  /// change any command's result. After a restart, the initializers must reset such files, because commands are replayed.
  ///
  /// If a command causes a fatal error, set `fatalErrorMessage` and return only the results of the commands before it.
  mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]]

  /// The cause of a fatal error, or nil if there is none (braft, `set_error_and_rollback`).
  ///
  /// An error is fatal if this replica cannot execute a command that the others may have executed, such as a command
  /// from a newer version. Skipping it would make the replicas diverge, so the server stops instead. An error that is
  /// the same on every server, such as an overdrawn account, is an ordinary result.
  var fatalErrorMessage: String? { get }

  /// Returns a description of why a command is invalid, or nil if it is valid. The leader refuses an invalid command
  /// without replicating it.
  ///
  /// The result must depend only on the command. This guarantees that no earlier copy of a refused command was
  /// executed.
  func validationError(for command: [UInt8]) -> String?

  /// Handles a server event.
  ///
  /// Each server sees different events, so they must not affect any result or the serialized state.
  mutating func observe(_ event: ServerEvent)
}

/// An event on the local server that its state machine can observe.
public enum ServerEvent: Hashable, Sendable {
  /// The server became leader in the given term.
  case leadershipGained(Term)
  /// The server is no longer the leader of the given term.
  case leadershipLost(Term)
  /// The server started following the given leader.
  case followingStarted(FollowedLeader)
  /// The server stopped following the given leader.
  case followingEnded(FollowedLeader)
  /// The given configuration was committed.
  case configurationCommitted(Configuration)
  /// The server saved a snapshot through the given index and discarded the log up to that index.
  case snapshotSaved(through: Index)
  /// The state was replaced with a snapshot through the given position, either at startup or because the server's log
  /// was too far behind the leader's.
  case snapshotLoaded(through: LogPosition)
  /// The state machine reported a fatal error or could not decode a snapshot, for the given reason. The server no
  /// longer applies entries or accepts requests.
  case failed(String)
}

/// A leader that a server follows.
public struct FollowedLeader: Hashable, Sendable {
  /// The leader's identifier.
  public let id: ServerID
  /// The leader's term.
  public let term: Term

  /// Creates a value for the leader of `term`.
  public init(_ id: ServerID, in term: Term) {
    self.id = id
    self.term = term
  }
}

extension StateMachine {
  /// By default, every command is valid.
  public func validationError(for command: [UInt8]) -> String? { nil }

  /// By default, the state machine never fails.
  public var fatalErrorMessage: String? { nil }

  /// By default, events are ignored.
  public mutating func observe(_ event: ServerEvent) {}
}
