import SuiteProtocol
import TestTraits
import Testing

@Suite("The clock of a test that shares its process with others", .deadline)
struct ThreadClockTests {
  @Test(
    "a thread is charged its own CPU time, and its share of the process's time while it sleeps",
    arguments: [(10, false, 1, 10), (0, false, 4, 0), (0, true, 1, 200), (0, true, 4, 50), (900, false, 4, 200)])
  func charges(cpuMilliseconds: Int, isSleeping: Bool, threadCount: Int, expectedMilliseconds: Int) {
    var clock = ThreadClock()
    var status = ThreadStatus(of: ThreadStatus.currentID)
    clock.advance(by: .zero, sharedBy: threadCount, status: status)
    status.processorTime += .milliseconds(cpuMilliseconds)
    status.isSleeping = isSleeping
    clock.advance(by: .milliseconds(200), sharedBy: threadCount, status: status)
    #expect(clock.elapsed == .milliseconds(expectedMilliseconds))
  }

  @Test("a running thread accumulates CPU time")
  func status() throws {
    let id = ThreadStatus.currentID
    let start = ThreadStatus(of: id)
    #expect(!start.isSleeping)
    // The test fails after this many iterations, instead of hanging.
    var limit = LoopLimit(1_000_000)
    while ThreadStatus(of: id).processorTime == start.processorTime { try limit.check() }
  }
}
