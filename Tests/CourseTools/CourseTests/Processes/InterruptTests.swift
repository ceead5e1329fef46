import Foundation
import TestTraits
import Testing

@testable import Course

@Suite("Interrupts", .deadline)
struct InterruptTests {
  /// A signal that is sent to one thread behaves like Ctrl-C on macOS: no other thread sees it pending.
  @Test("workers stop if the signal is pending only on the waiting thread", .exitTest)
  func relaysSignalToWorkers() async {
    await #expect(processExitsWith: .success) { InterruptTests.interruptWorkers() }
  }

  private static func interruptWorkers() {
    Thread.detachNewThread {
      _ = Interrupts.block()
      let result = Result {
        try Parallel.forEach([1, 2]) { _ in
          _ = try ChildProcess(program: URL(filePath: "/bin/sleep"), arguments: ["60"], output: .inherited).run()
        } whileWaiting: {
          pthread_kill(pthread_self(), SIGINT)
        }
      }
      if case .failure(is Interrupted) = result { _exit(0) } else { _exit(1) }
    }
    while true { pause() }
  }
}
