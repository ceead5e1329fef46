import Bytes
import Vocabulary

/// A state machine: it executes commands in the order of the log, and every command gives a result (Figure 1).
///
/// All servers must reach the same state. So a command's effect depends on the state and the command only: not on a
/// clock, not on a random number, not on the order of a hash table.
public protocol StateMachine: Hashable, Sendable {
  /// The state before the first command.
  init()

  /// The state that `serialized` was taken of.
  ///
  /// - Throws: what is wrong with the bytes.
  init(serialized bytes: [UInt8]) throws(Undecodable)

  /// The serialized state. Equal states have equal bytes.
  var serialized: [UInt8] { get }

  /// Executes committed commands in order, and returns the result of each.
  ///
  /// Commands come in batches: a state machine that writes to a disk can do so once for all of them. Each command gives
  /// the result that it would give in a batch of its own.
  mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]]

  /// The validation error of a command, in words, or nil if the command is valid. A leader refuses a command with a
  /// validation error before it is replicated.
  ///
  /// The answer depends on the command only. A command that is invalid now was never valid, so it was never executed.
  func validationError(for command: [UInt8]) -> String?

  /// Handles an event of the server.
  ///
  /// Events differ between servers, so neither a result nor the serialized state may depend on them.
  mutating func observe(_ event: ServerEvent)
}

/// An event of a server that its state machine can observe.
public enum ServerEvent: Hashable, Sendable {
  /// The server leads in this term.
  case leadershipGained(Term)
  /// The server led in this term, and does not any more.
  case leadershipLost(Term)
  /// The server follows this leader.
  case followingStarted(FollowedLeader)
  /// The server followed this leader, and does not any more.
  case followingEnded(FollowedLeader)
  /// This configuration is committed.
  case configurationCommitted(Configuration)
  /// The server has kept a snapshot of the state after this entry, and discarded the log up to it.
  case snapshotSaved(through: Index)
  /// The state was replaced by a snapshot of the state after this entry: when the server started, or because its log
  /// was too far behind the leader's.
  case snapshotLoaded(through: LogPosition)
  /// The server received a snapshot that the state machine cannot read, for this reason. It applies no further entry
  /// and accepts no request.
  case failed(String)
}

/// A leader that a server follows.
public struct FollowedLeader: Hashable, Sendable {
  /// The leader.
  public let id: ServerID
  /// The term in which it leads.
  public let term: Term

  /// The leader of this term.
  public init(_ id: ServerID, in term: Term) { (self.id, self.term) = (id, term) }
}

extension StateMachine {
  /// Every command is valid.
  public func validationError(for command: [UInt8]) -> String? { nil }

  /// Events are ignored.
  public mutating func observe(_ event: ServerEvent) {}
}
