import Course
import Foundation
import Synchronization

/// Distributes a list of jobs among several workers, and reports the results in list order.
final class WorkQueue<WorkItem: Sendable, Result: Sendable>: Sendable {
  private struct State {
    var next = 0
    var results: [Int: Result] = [:]
    /// The number of results reported so far.
    var told = 0
    var hasFailed = false
  }

  private let things: [WorkItem]
  private let tell: @Sendable (WorkItem, Result) throws -> Void
  private let state = Mutex(State())

  init(_ things: [WorkItem], telling tell: @escaping @Sendable (WorkItem, Result) throws -> Void) {
    self.things = things
    self.tell = tell
  }

  /// Runs each worker on its own thread until the list is exhausted, and returns all results in order.
  ///
  /// - Throws: the first error from a worker, after all workers have stopped, or `Interrupted`.
  func run<Worker: Sendable>(
    with workers: [Worker], _ body: @escaping @Sendable (inout Worker, WorkItem) throws -> Result
  ) throws -> [Result] {
    try Parallel.forEach(workers) { worker in
      var worker = worker
      do {
        while let (number, thing) = try self.takeNext() { try self.note(try body(&worker, thing), number) }
      } catch {
        self.state.withLock { $0.hasFailed = true }
        throw error
      }
    }
    return state.withLock { state in things.indices.compactMap { state.results[$0] } }
  }

  private func takeNext() throws -> (Int, WorkItem)? {
    if Interrupts.arePending { throw Interrupted() }
    return state.withLock { state in
      guard state.next < things.count, !state.hasFailed else { return nil }
      defer { state.next += 1 }
      return (state.next, things[state.next])
    }
  }

  /// Stores a result, and reports every result whose predecessors have been reported.
  private func note(_ result: Result, _ number: Int) throws {
    try state.withLock { state in
      state.results[number] = result
      while let result = state.results[state.told] {
        try tell(things[state.told], result)
        state.told += 1
      }
    }
  }
}
