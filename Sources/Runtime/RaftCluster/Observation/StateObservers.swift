import Foundation

/// Distinguishes the states of one node.
struct StateVersion: Equatable {
  let position: Int
  let hasReplacedInitialState: Bool
}

/// The tasks that are waiting for a node's next state.
///
/// It stores no state, because any other reference to the state's storage makes the next command copy it.
final class StateObservers<Machine: Sendable>: Sendable {
  typealias Element = (state: Machine, version: StateVersion)
  private typealias Waiter = (seen: StateVersion?, continuation: CheckedContinuation<Element?, Never>)

  /// Nil once the node has stopped.
  private let waiters = Locked<[UUID: Waiter]?>([:])

  /// Waits for a state other than the one seen. Returns nil if the node stops or the task is cancelled.
  func next(after seen: StateVersion?) async -> Element? {
    let id = UUID()
    return await withTaskCancellationHandler {
      await withCheckedContinuation { continuation in
        let isWaiting = waiters.withLock { waiters in
          if !Task.isCancelled { waiters?[id] = (seen, continuation) }
          return waiters?[id] != nil
        }
        if !isWaiting { continuation.resume(returning: nil) }
      }
    } onCancel: {
      waiters.withLock { $0?.removeValue(forKey: id) }?.continuation.resume(returning: nil)
    }
  }

  /// Whether a waiting task has yet to see a state.
  func isWaiting(for version: StateVersion) -> Bool {
    waiters.withLock { $0?.isEmpty == false && $0?.values.contains { $0.seen != version } == true }
  }

  /// Passes a state to the waiting tasks that have not seen it.
  func deliver(_ state: Machine, _ version: StateVersion) {
    let ready = waiters.withLock { waiters in
      let ready = waiters?.filter { $0.value.seen != version } ?? [:]
      for id in ready.keys { waiters?[id] = nil }
      return ready
    }
    for waiter in ready.values { waiter.continuation.resume(returning: (state, version)) }
  }

  /// Ends all sequences, now and later.
  func finish() {
    let waiting: [UUID: Waiter] = waiters.withLock { $0.take() ?? [:] }
    for waiter in waiting.values { waiter.continuation.resume(returning: nil) }
  }
}
