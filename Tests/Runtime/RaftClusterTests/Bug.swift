/// A deliberate mistake in a test's state machine, which the simulation must detect.
enum Bug: Sendable {
  case randomToken, clock, globalCounter, hashOrder, randomInitialState, randomAnswer
  case forgottenOnRestore, omittedFromSnapshot, unsortedSnapshot, unreadableSnapshot, unwritableSnapshot, sharedState
  case constantAnswer, wrongValue
  // Only the byte-level API can have these.
  case batchSize, localEvents, writingRead, fatalError

  /// The bug that is active in the current task, if any.
  @TaskLocal static var injected: Bug?
}
