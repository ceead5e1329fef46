import SuiteProtocol
import Synchronization
import Testing

/// Reports failures to Swift Testing, with the same verdicts as `lab test`.
///
/// An open hole's placeholder code may have caused any failure that follows it. A test case that has only such
/// failures gets one issue, which names the holes.
final class IssueReporter: Sendable {
  private struct NotJudgedYet: Error, CustomStringConvertible {
    let holes: [String]

    var description: String { "Not judged yet: this test needs \(holes.holeList)." }
  }

  /// The reporter of the running test case.
  @TaskLocal private static var current: IssueReporter?

  private let failures = Mutex<[(holes: [String], location: SourceLocation)]>([])

  /// The number of failures that the running test case has had.
  static var failureCount: Int { current?.failures.withLock { $0.count } ?? 0 }

  static func record(_ failure: Failure, at location: SourceLocation) {
    current?.failures.withLock { $0.append((failure.holes, location)) }
    if failure.holes.isEmpty {
      Issue.record("\(failure.report)", sourceLocation: location)
    } else if current == nil {
      Issue.record(NotJudgedYet(holes: failure.holes), sourceLocation: location)
    }
  }

  /// Runs a test case, and then reports the holes that its first scenario needs.
  static func collecting(_ testCase: () async throws -> Void) async rethrows {
    let reporter = IssueReporter()
    try await $current.withValue(reporter, operation: testCase)
    let failures = reporter.failures.withLock { $0 }
    guard let first = failures.first, !failures.contains(where: \.holes.isEmpty) else { return }
    Issue.record(NotJudgedYet(holes: first.holes), sourceLocation: first.location)
  }
}
