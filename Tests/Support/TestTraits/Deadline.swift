import Foundation
import Testing

/// A trait that fails the test run, and names the test, if a test hangs.
///
/// `.timeLimit` only cancels a task, so it cannot stop a synchronous loop or a blocked thread.
package struct Deadline: SuiteTrait, TestTrait, TestScoping {
  fileprivate let seconds: Int

  package var isRecursive: Bool { true }

  package func provideScope(
    for test: Test, testCase: Test.Case?, performing body: @Sendable () async throws -> Void
  ) async throws {
    // With more seeds, the lab suites can occupy every thread for any length of time.
    guard ProcessInfo.processInfo.environment["RAFTLABS_SEEDS"] == nil else { return try await body() }
    try await HangDetector.shared.watch("\(test.id)", seconds: seconds, body)
  }
}

extension Trait where Self == Deadline {
  /// The deadline of an ordinary suite.
  package static var deadline: Self { deadline(minutes: TestSize.choose(quick: 5, full: 15)) }

  package static func deadline(minutes: Int) -> Self { Self(seconds: 60 * minutes) }
}
