/// The states that a node has applied: the current one, and then the latest whenever it has changed.
///
/// Nothing is buffered, so an observer skips the states in between. The sequence ends when the node stops or the task
/// is cancelled. Each iteration is independent.
public struct AppliedStates<Machine: ReplicatedStateMachine>: AsyncSequence, Sendable {
  let observers: StateObservers<Machine>

  /// An observer's position in the sequence.
  public struct AsyncIterator: AsyncIteratorProtocol {
    fileprivate var observers: StateObservers<Machine>?
    fileprivate var seen: StateVersion?

    /// Waits until the node's state is newer than the previous element, and returns it.
    public mutating func next() async -> Machine? {
      let next = await observers?.next(after: seen)
      if next == nil { observers = nil }
      seen = next?.version
      return next?.state
    }
  }

  /// Starts an iteration.
  public func makeAsyncIterator() -> AsyncIterator { AsyncIterator(observers: observers) }
}
