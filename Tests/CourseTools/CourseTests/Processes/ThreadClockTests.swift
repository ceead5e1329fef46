import SuiteProtocol
import TestTraits
import Testing

@Suite("The clock of one test among many", .deadline)
struct ThreadClockTests {
  @Test(
    "a thread pays for its own CPU time, and for its share of the process while it sleeps",
    arguments: [(10, false, 1, 10), (0, false, 4, 0), (0, true, 1, 200), (0, true, 4, 50), (900, false, 4, 200)])
  func charges(used: Int, isSleeping: Bool, count: Int, expected: Int) {
    var clock = ThreadClock()
    var status = ThreadStatus(of: ThreadStatus.currentID)
    clock.advance(by: .zero, sharedBy: count, status: status)
    status.processorTime += .milliseconds(used)
    status.isSleeping = isSleeping
    clock.advance(by: .milliseconds(200), sharedBy: count, status: status)
    #expect(clock.elapsed == .milliseconds(expected))
  }

  @Test("a running thread accumulates CPU time")
  func status() throws {
    let id = ThreadStatus.currentID
    let start = ThreadStatus(of: id)
    #expect(!start.isSleeping)
    var limit = LoopLimit(1_000_000)
    while ThreadStatus(of: id).processorTime == start.processorTime { try limit.check() }
  }
}
