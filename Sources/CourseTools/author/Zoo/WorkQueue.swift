import Course
import Foundation
import Synchronization

/// Distributes a list of jobs among several workers, and reports the results in list order.
final class WorkQueue<WorkItem: Sendable, Result: Sendable>: Sendable {
  private struct State {
    var next = 0
    var results: [Int: Result] = [:]
    /// The number of results reported so far.
    var reportedCount = 0
    var hasFailed = false
  }

  private let items: [WorkItem]
  private let report: @Sendable (WorkItem, Result) throws -> Void
  private let state = Mutex(State())

  init(_ items: [WorkItem], reporting report: @escaping @Sendable (WorkItem, Result) throws -> Void) {
    self.items = items
    self.report = report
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
        while let (index, item) = try self.takeNext() { try self.record(try body(&worker, item), index) }
      } catch {
        self.state.withLock { $0.hasFailed = true }
        throw error
      }
    }
    return state.withLock { state in items.indices.compactMap { state.results[$0] } }
  }

  private func takeNext() throws -> (Int, WorkItem)? {
    if Interrupts.arePending { throw Interrupted() }
    return state.withLock { state in
      guard state.next < items.count, !state.hasFailed else { return nil }
      defer { state.next += 1 }
      return (state.next, items[state.next])
    }
  }

  /// Stores a result, and reports every result whose predecessors have been reported.
  private func record(_ result: Result, _ index: Int) throws {
    try state.withLock { state in
      state.results[index] = result
      while let result = state.results[state.reportedCount] {
        try report(items[state.reportedCount], result)
        state.reportedCount += 1
      }
    }
  }
}
