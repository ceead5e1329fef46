import Foundation
import Synchronization

/// Blocks the termination signals while a child runs, so that the child can be terminated before this process.
package struct Interrupts {
  /// The signals that were blocked before.
  let previousMask: sigset_t

  private static let signals = [SIGINT, SIGTERM, SIGHUP]
  /// Whether a signal is pending on a thread that waits for others.
  private static let isRelayed = Atomic(false)

  package static func block() -> Interrupts {
    var set = sigset_t()
    sigemptyset(&set)
    for signal in signals { sigaddset(&set, signal) }
    var previousMask = sigset_t()
    pthread_sigmask(SIG_BLOCK, &set, &previousMask)
    return Interrupts(previousMask: previousMask)
  }

  /// Unblocks the signals. A pending signal terminates the process immediately.
  package func unblock() {
    var previousMask = previousMask
    pthread_sigmask(SIG_SETMASK, &previousMask, nil)
  }

  /// Whether a blocked signal is pending.
  package static var arePending: Bool {
    var pending = sigset_t()
    sigpending(&pending)
    return signals.contains { sigismember(&pending, $0) == 1 } || isRelayed.load(ordering: .relaxed)
  }

  /// Calls `poll` until it returns true, and meanwhile makes this thread's pending signals visible to all threads. On
  /// macOS, a signal that every thread blocks is pending only on the first one.
  static func relay(until poll: () -> Bool) {
    defer { isRelayed.store(false, ordering: .relaxed) }
    while !poll() {
      if arePending { isRelayed.store(true, ordering: .relaxed) }
    }
  }
}

/// Thrown when the user interrupts the command. The current operation has no result.
package struct Interrupted: LocalizedError {
  package init() {}

  /// The message to print if the signal itself does not terminate the process.
  package var errorDescription: String? { "interrupted" }
}
