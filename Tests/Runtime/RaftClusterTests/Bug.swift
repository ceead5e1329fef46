/// A deliberate mistake in a test's state machine, which the simulation must detect.
enum Bug: Sendable {
  // A result or the state depends on something other than the commands.
  case randomToken, clock, globalCounter, hashOrder, randomInitialState, randomAnswer
  // A snapshot does not capture the state. With `sharedState`, copies of the state share a mutable object.
  case forgottenOnRestore, omittedFromSnapshot, unsortedSnapshot, unreadableSnapshot, unwritableSnapshot, sharedState
  // Queries ignore the state, or a value is computed incorrectly.
  case constantAnswer, wrongValue
  // Only the byte-level API can have these: the state depends on the size of a batch or on one server's events, a write
  // is answered as a read, or the state machine reports a fatal error.
  case batchSize, localEvents, writingRead, fatalError

  /// The bug that is active in the current task, if any.
  @TaskLocal static var injected: Bug?
}
