import Foundation
import Synchronization

/// Provides enough stack for a state machine with recursive values. On macOS, a thread has only 512 KiB by default.
package enum LargeStack {
  /// The stack size of every thread that runs a state machine, in bytes.
  package static let size = 8 << 20

  /// Runs `body` on a new thread, and waits until that thread has released it.
  static func run(_ body: @escaping @Sendable () -> Void) {
    let work = Mutex(Optional(body))
    let done = DispatchSemaphore(value: 0)
    let thread = Thread {
      work.withLock { $0.take() }?()
      done.signal()
    }
    thread.stackSize = size
    thread.start()
    done.wait()
  }
}
