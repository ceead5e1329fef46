import Vocabulary

/// The result of starting a server.
package enum BootResult: Hashable, Sendable {
  case started(Outcome)
  /// The server cannot read its disk.
  case failed(BootFailure)
}

/// A server's response to an event: its effects, and its observable state afterwards. The submission controls every
/// field, so the judge checks `hasNumbersInRange` before using one.
package struct Outcome: Hashable, Sendable {
  /// The value returned to a caller that is not another server.
  package enum Reply: Hashable, Sendable {
    case none
    case proposal(Proposal)
    case compaction(Compaction)
    case change(ChangeAnswer)
    case transfer(TransferAnswer)
  }

  package var reply = Reply.none
  package var effects: [Effect] = []
  package let status: Status
  package let base: LogPosition
  package let membership: MembershipStatus?
  /// How the persistent state has changed.
  package let change: StateChange
}

/// The state of a state machine after it has applied the entry at `last`.
package struct StateMachineSnapshot: Hashable, Sendable {
  package let last: Index
  package let data: [UInt8]
}

/// The holes that a process has reached since the previous query. The query is an empty frame.
package struct HoleList: Hashable, Sendable {
  package let names: [String]
}
