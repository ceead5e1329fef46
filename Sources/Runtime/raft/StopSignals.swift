import Foundation
import Synchronization

/// Handles SIGTERM and SIGINT for a server. The first lets it hand over its leadership, and a second stops it at once.
enum StopSignals {
  /// The signal that asked the server to stop, or zero.
  static let received = Atomic<Int32>(0)
  /// Whether the event loop is running. Until then, there is nothing to hand over.
  static let isServing = Atomic(false)

  /// Installs the handlers. Process 1 of a container needs them even to stop, because it ignores default actions.
  static func install() {
    for number in [SIGTERM, SIGINT] {
      let previous = signal(number) { number in
        let isFirst = StopSignals.received.exchange(number, ordering: .relaxed) == 0
        guard isFirst, StopSignals.isServing.load(ordering: .relaxed) else { StopSignals.terminate() }
        // The event loop may be stuck, for example in a sync.
        signal(SIGALRM) { _ in StopSignals.terminate() }
        alarm(3)
      }
      // A shell makes its background jobs ignore SIGINT.
      if number == SIGINT, previous != nil { signal(number, previous) }
    }
  }

  /// Ends the process by the received signal, so that its parent sees the same status as without a handler.
  static func terminate() -> Never {
    let number = received.load(ordering: .relaxed)
    var none = sigset_t()
    pthread_sigmask(SIG_SETMASK, &none, nil)
    signal(number, SIG_DFL)
    raise(number)
    _exit(128 + number)
  }
}
