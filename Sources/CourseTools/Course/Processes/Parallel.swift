import Foundation
import Synchronization

/// Runs work on several threads.
package enum Parallel {
  /// Calls `body` for each element on its own thread. After all threads finish, rethrows the first error.
  ///
  /// Interrupts are blocked until then, so that each thread can terminate its child processes.
  package static func forEach<Element: Sendable>(
    _ elements: [Element], _ body: @escaping @Sendable (Element) throws -> Void, whileWaiting poll: () -> Void = {}
  ) throws {
    let interrupts = Interrupts.block()
    defer { interrupts.unblock() }
    let firstError = FirstError()
    let group = DispatchGroup()
    for element in elements {
      group.enter()
      let thread = Thread {
        defer { group.leave() }
        do {
          try body(element)
        } catch {
          firstError.record(error)
        }
      }
      // Match the main thread's stack size.
      thread.stackSize = 8 << 20
      thread.start()
    }
    Interrupts.relay {
      poll()
      return group.wait(timeout: .now() + .milliseconds(20)) == .success
    }
    try firstError.throwIfAny()
  }

  private final class FirstError: Sendable {
    private let first = Mutex<(any Error)?>(nil)

    func record(_ error: any Error) { first.withLock { $0 = $0 ?? error } }

    func throwIfAny() throws {
      if let error = first.withLock({ $0 }) { throw error }
    }
  }
}
