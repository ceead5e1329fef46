import KeyValue

/// A state machine that can execute read-only commands without modifying its state.
public protocol ReadableMachine: StateMachine {
  /// Returns the result of a read-only command, or nil for any other command.
  ///
  /// The result must equal what `apply` would return in the current state. Whether a command is read-only must depend
  /// only on the command, not on the state.
  func read(_ command: [UInt8]) -> [UInt8]?
}
