import Dispatch
import Foundation
import SuiteProtocol
import Synchronization

/// Terminates the process when the code under test hangs, exceeds the memory limit, or calls `exit`.
///
/// An infinite loop cannot be interrupted from within the process, so the watchdog reports the current test to the
/// event stream and exits.
package final class Watchdog: Sendable {
  package static let shared = Watchdog()

  /// It is `Sendable` because `thread`, which is a pointer on macOS, is only passed to `pthread_kill`.
  private struct Watch: @unchecked Sendable {
    let test: String
    let seconds: Int
    /// The thread that runs the test.
    let thread = pthread_self()
    let threadID = ThreadStatus.currentID
    /// The time that this thread has used, without any time that it spent waiting for a CPU.
    var clock = ThreadClock()

    /// In the grader, the code under test is *remote*, in another process. It has its own, shorter limit and can be
    /// stopped without terminating this process.
    var isOverdue: Bool { clock.elapsed > .seconds(seconds * (TestedCode.isRemote ? 3 : 1)) }
  }

  private let watches = Mutex<[Int: Watch]>([:])
  private let clock = Mutex(ActivityClock())
  private let lastID = Atomic<Int>(0)
  private let queue = DispatchQueue(label: "watchdog", qos: .userInteractive)

  private init() {
    schedulePoll()
    // A call to `exit` during a test must not look like a normal end of the suite.
    atexit { Watchdog.shared.handleExit() }
  }

  /// Runs `body`, and terminates the process if it exceeds the time limit, or the given multiple of it.
  package func watch<Result>(_ test: String, times: Int = 1, _ body: () throws -> Result) rethrows -> Result {
    let id = lastID.add(1, ordering: .relaxed).newValue
    let watch = Watch(test: test, seconds: SuiteOptions.current.timeLimit * times)
    watches.withLock { $0[id] = watch }
    defer { watches.withLock { _ = $0.removeValue(forKey: id) } }
    return try body()
  }

  private func schedulePoll() {
    queue.asyncAfter(deadline: .now() + .milliseconds(250)) {
      Watchdog.shared.poll()
      Watchdog.shared.schedulePoll()
    }
  }

  private func advanceClocks() {
    let elapsed = clock.withLock { clock in
      let previouslyElapsed = clock.elapsed
      clock.sample([ProcessStatus(of: getpid())], countsSleep: !TestedCode.isRemote)
      return clock.elapsed - previouslyElapsed
    }
    // The lock is not held during the samples, because a test that waits for it would appear to sleep.
    let statuses = watches.withLock { $0 }.mapValues { ThreadStatus(of: $0.threadID) }
    watches.withLock { watches in
      for (id, status) in statuses {
        watches[id]?.clock.advance(by: elapsed, sharedBy: statuses.count, status: status)
      }
    }
  }

  private func poll() {
    advanceClocks()
    if let overdue = watches.withLock({ $0.values.first(where: \.isOverdue) }) {
      stop(overdue, .timedOut, "did not finish within \(overdue.seconds) s")
    }
    if peakMemoryMiB() > SuiteOptions.current.memoryLimit, let watch = watches.withLock({ $0.values.first }) {
      stop(watch, .memory, "used more than \(SuiteOptions.current.memoryLimit) MiB of memory")
    }
  }

  private func handleExit() {
    if let watch = watches.withLock({ $0.values.first }) { stop(watch, .exited, "called exit") }
  }

  private func stop(_ watch: Watch, _ kind: Termination.Kind, _ reason: String) -> Never {
    if ExecutionCounts.areAvailable, kind != .exited {
      // The code coverage counters that are still increasing show where the code is looping.
      let counts = ExecutionCounts()
      usleep(100_000)
      EventStream.write(.spinning(counts.increased), of: watch.test)
    }
    EventStream.write(.stopped(Termination(kind: kind, reason: reason)), of: watch.test)
    if SuiteOptions.current.trace != nil, kind != .exited {
      // A thread that traps makes Swift print its backtrace and exit. macOS refuses to signal a Dispatch worker thread.
      if pthread_kill(watch.thread, SIGILL) == 0 { sleep(30) }
    }
    let advice = "To see which event was being handled, use `swift run lab test` or `swift run lab replay`."
    FileHandle.standardError.write(Data("\(watch.test): the run \(reason). \(advice)\n".utf8))
    _exit(124)
  }
}
