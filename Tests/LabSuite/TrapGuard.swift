import Checkers
import Foundation
import SuiteProtocol
import Synchronization

/// Keeps a trap in the tests' own code from counting as a crash of the servers, during a search for harm.
///
/// A search continues past the checks that a scenario relies on, so the scenario may meet states that it was not
/// written for. Its trap then ends the test like one in a component test: as a broken rule, without a run to show.
final class TrapGuard: Sendable {
  @TaskLocal static var current: TrapGuard?

  private let test: String
  private let lead: Violation
  private let isInHandler = Atomic(false)

  /// The signals of a Swift trap, and the handlers that they had before.
  private static let earlierActions = [SIGILL, SIGTRAP].map { number in
    var action = sigaction()
    sigaction(number, nil, &action)
    signal(number) { TrapGuard.handle($0) }
    return (number: number, action: action)
  }

  init(test: String, lead: Violation) {
    self.test = test
    self.lead = lead
  }

  /// Runs a search.
  func run<Result>(_ search: () -> Result) -> Result {
    _ = Self.earlierActions
    return Self.$current.withValue(self, operation: search)
  }

  /// Records whether the code under test is handling an event.
  @Sendable func observeHandler(_ isRunning: Bool) { isInHandler.store(isRunning, ordering: .relaxed) }

  /// A trap is handled on the thread that caused it, so `current` is that thread's search.
  private static func handle(_ number: Int32) {
    if let search = current, !search.isInHandler.load(ordering: .relaxed) {
      let reason = "broke a rule, and the tests themselves then trapped. \(search.lead.explanation)"
      EventStream.write(.run(.direct), of: search.test)
      EventStream.write(.stopped(Termination(kind: .trapped, reason: reason)), of: search.test)
    }
    for var earlier in earlierActions { sigaction(earlier.number, &earlier.action, nil) }
    raise(number)
  }
}
