import Foundation

/// The signals by which a user ends the command. They are blocked while a child runs, so that the child ends first.
package struct Interrupts {
  /// The signals that were blocked before.
  let former: sigset_t

  private static let signals = [SIGINT, SIGTERM, SIGHUP]

  package static func hold() -> Interrupts {
    var set = sigset_t()
    sigemptyset(&set)
    for signal in signals { sigaddset(&set, signal) }
    var former = sigset_t()
    pthread_sigmask(SIG_BLOCK, &set, &former)
    return Interrupts(former: former)
  }

  /// Unblocks the signals: one that is pending ends the command now.
  package func release() {
    var former = former
    pthread_sigmask(SIG_SETMASK, &former, nil)
  }

  /// Whether a blocked signal is pending.
  package static var arePending: Bool {
    var pending = sigset_t()
    sigpending(&pending)
    return signals.contains { sigismember(&pending, $0) == 1 }
  }
}

/// The user has interrupted the command: what was under way has no result.
package struct Interrupted: LocalizedError {
  package init() {}

  /// What a command says that has to end itself, because the signal does not.
  package var errorDescription: String? { "interrupted" }
}
