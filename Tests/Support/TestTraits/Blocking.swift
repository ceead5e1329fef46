import Foundation
import Testing

/// A trait for tests that mostly wait for sockets or timers.
///
/// Swift Testing has one thread per core, so each waiting test would leave a core idle. These get other threads.
package struct Blocking: SuiteTrait, TestTrait, TestScoping {
  private final class Threads: TaskExecutor {
    static let shared = Threads()

    /// More concurrent tests would slow each other down until their servers' timers expire.
    private let slots = DispatchSemaphore(value: 4)

    func enqueue(_ job: consuming ExecutorJob) {
      let job = UnownedJob(job)
      let thread = Thread { [self] in
        slots.wait()
        job.runSynchronously(on: asUnownedTaskExecutor())
        slots.signal()
      }
      thread.stackSize = 8 << 20
      thread.start()
    }
  }

  package func provideScope(
    for test: Test, testCase: Test.Case?, performing body: @Sendable () async throws -> Void
  ) async throws {
    try await withTaskExecutorPreference(Threads.shared, operation: body)
  }
}

extension Trait where Self == Blocking {
  package static var blocking: Self { Self() }
}
