import Course
import Foundation
import Synchronization

/// A list of things that several workers go through together. The results are told in the order of the list.
final class WorkQueue<Thing: Sendable, Result: Sendable>: Sendable {
  private struct State {
    var next = 0
    var results: [Int: Result] = [:]
    /// How many results were told.
    var told = 0
    var hasFailed = false
  }

  private let things: [Thing]
  private let tell: @Sendable (Thing, Result) throws -> Void
  private let state = Mutex(State())

  init(_ things: [Thing], telling tell: @escaping @Sendable (Thing, Result) throws -> Void) {
    self.things = things
    self.tell = tell
  }

  /// Lets each worker take one thing after the other, in a thread of its own, and returns all results in order.
  ///
  /// - Throws: the first problem of a worker, when all have ended; or `Interrupted`.
  func run<Worker: Sendable>(
    with workers: [Worker], _ body: @escaping @Sendable (inout Worker, Thing) throws -> Result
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

  private func takeNext() throws -> (Int, Thing)? {
    if Interrupts.arePending { throw Interrupted() }
    return state.withLock { state in
      guard state.next < things.count, !state.hasFailed else { return nil }
      defer { state.next += 1 }
      return (state.next, things[state.next])
    }
  }

  /// Keeps a result, and tells those whose turn it is.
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
