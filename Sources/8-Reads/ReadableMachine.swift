import KeyValue

/// A state machine that can execute some commands without changing its state.
public protocol ReadableMachine: StateMachine {
  /// The result of a command that only reads, or nil for any other command.
  ///
  /// It is the result that `apply` would give now. Whether a command only reads depends on the command, not on the
  /// state.
  func read(_ command: [UInt8]) -> [UInt8]?
}
