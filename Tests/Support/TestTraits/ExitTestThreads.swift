import Foundation
import Testing

/// A trait that gives the tasks of an exit test threads of their own.
///
/// Swift Testing waits for the child process in a new task, which in a full run queues behind all other tests. From the
/// child's exit until that task starts, the library's monitor thread spins and takes CPU time from those tests. With
/// `Blocking`, the task would still queue for one of that trait's few threads.
package struct ExitTestThreads: TestTrait, TestScoping {
  package func provideScope(
    for test: Test, testCase: Test.Case?, performing body: @Sendable () async throws -> Void
  ) async throws {
    try await withTaskExecutorPreference(ThreadPerJobExecutor.shared) { try await body() }
  }
}

extension Trait where Self == ExitTestThreads {
  /// The trait of every test that expects a process to exit.
  package static var exitTest: Self { Self() }
}

/// Runs each job on a new thread, because the tasks that read a child's output block.
private final class ThreadPerJobExecutor: TaskExecutor {
  static let shared = ThreadPerJobExecutor()

  func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    Thread.detachNewThread { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
  }
}
