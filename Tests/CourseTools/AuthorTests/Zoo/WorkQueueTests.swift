import Console
import Synchronization
import Testing

@testable import Course
@testable import author

@Suite("A list that several workers go through")
struct WorkQueueTests {
  @Test("the results are reported in the order of the list, whichever worker is done first", arguments: [1, 2, 7])
  func order(workers: Int) throws {
    let told = Mutex<[Int]>([])
    let queue = WorkQueue<Int, Int>(Array(0..<40)) { thing, result in
      #expect(result == thing * 2)
      told.withLock { $0.append(thing) }
    }
    let results = try queue.run(with: Array(1...workers)) { _, thing in thing * 2 }
    #expect(results == (0..<40).map { $0 * 2 })
    #expect(told.withLock { $0 } == Array(0..<40))
  }

  @Test("each worker keeps its own state from one thing to the next")
  func state() throws {
    let queue = WorkQueue<Int, Int>(Array(0..<10)) { _, _ in }
    let results = try queue.run(with: [0]) { count, _ in
      count += 1
      return count
    }
    #expect(results == Array(1...10))
  }

  @Test("a problem ends the work, and is thrown")
  func problem() throws {
    let queue = WorkQueue<Int, Int>(Array(0..<10)) { _, _ in }
    #expect(throws: CommandError.failed("no")) {
      try queue.run(with: [1, 2]) { _, thing in
        if thing == 3 { throw CommandError.failed("no") }
        return thing
      }
    }
  }
}
