import Console
import Synchronization
import TestTraits
import Testing

@testable import Course
@testable import author

@Suite("The work queue", .deadline)
struct WorkQueueTests {
  @Test("results are reported in list order, regardless of which worker finishes first", arguments: [1, 2, 7])
  func order(workers: Int) throws {
    let reportedItems = Mutex<[Int]>([])
    let queue = WorkQueue<Int, Int>(Array(0..<40)) { item, result in
      #expect(result == item * 2)
      reportedItems.withLock { $0.append(item) }
    }
    let results = try queue.run(with: Array(1...workers)) { _, item in item * 2 }
    #expect(results == (0..<40).map { $0 * 2 })
    #expect(reportedItems.withLock { $0 } == Array(0..<40))
  }

  @Test("each worker keeps its state between jobs")
  func state() throws {
    let queue = WorkQueue<Int, Int>(Array(0..<10)) { _, _ in }
    let results = try queue.run(with: [0]) { count, _ in
      count += 1
      return count
    }
    #expect(results == Array(1...10))
  }

  @Test("an error stops the queue and is rethrown")
  func rethrowsError() throws {
    let queue = WorkQueue<Int, Int>(Array(0..<10)) { _, _ in }
    #expect(throws: CommandError.failed("no")) {
      try queue.run(with: [1, 2]) { _, item in
        if item == 3 { throw CommandError.failed("no") }
        return item
      }
    }
  }
}
