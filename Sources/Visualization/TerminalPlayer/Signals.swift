import Synchronization

#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// Defers the signals that would terminate or suspend the process while the terminal is in raw mode. The player polls
/// for them and restores the terminal before it acts on them.
package enum Signals {
  private static let caught = Atomic<Int32>(0)
  private static let handled = [SIGINT, SIGTERM, SIGHUP, SIGQUIT, SIGTSTP]

  /// Installs handlers that record the signals.
  static func installHandlers() {
    // Initialize the lazy static here, because doing so in a signal handler is unsafe.
    caught.store(0, ordering: .relaxed)
    for number in handled {
      signal(number) { number in Signals.caught.store(number, ordering: .relaxed) }
    }
  }

  /// Restores the default handlers.
  static func restoreHandlers() {
    for number in handled { signal(number, SIG_DFL) }
  }

  /// Returns and clears the last signal caught.
  static func takePending() -> Int32? {
    let number = caught.exchange(0, ordering: .relaxed)
    return number == 0 ? nil : number
  }

  /// Raises a signal with its default action.
  package static func terminate(_ number: Int32) {
    signal(number, SIG_DFL)
    raise(number)
  }

  /// Suspends the process, as Ctrl-Z does.
  static func suspend() { raise(SIGSTOP) }

  static func isStop(_ number: Int32) -> Bool { number == SIGTSTP }
}
