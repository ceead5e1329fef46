import CourseTestSupport
import Synchronization
import TestTraits
import Testing

@testable import Course

/// Every process visits all tests in the same order, and runs those that it claims first.
@Suite("Dividing a suite among processes", .deadline)
struct TestQueueTests {
  @Test("each test runs once, and the queue lists the tests in their original order")
  func claims() throws {
    try withCheckout(of: []) { folder in
      let tests = (1...50).reversed().map { "Suite/test\($0)" }
      let queue = try TestQueue(at: folder.url("queue"), excluding: [tests[7]])
      let executedTests = Mutex<[String]>([])
      try Parallel.forEach([1, 2, 3, 4]) { _ in
        let claimedTests = tests.filter(queue.claim)
        executedTests.withLock { $0 += claimedTests }
      }
      #expect(executedTests.withLock { $0.sorted() } == tests.filter { $0 != tests[7] }.sorted())
      queue.close()
      #expect(!queue.claim("Suite/late"))
      #expect(queue.claimed == tests)
    }
  }
}
