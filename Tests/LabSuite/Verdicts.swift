import SuiteProtocol
import Synchronization
import Testing

/// Reports failures to Swift Testing, as `lab test` would judge them.
///
/// A placeholder may have caused whatever a run found after it reached an open hole. A test case that has only such
/// failures gets one line, which names the holes.
final class Verdicts: Sendable {
  private struct NotJudgedYet: Error, CustomStringConvertible {
    let holes: [String]

    var description: String { "Not judged yet: this test needs \(holes.holes)." }
  }

  @TaskLocal private static var ofTestCase: Verdicts?

  private let failures = Mutex<[(holes: [String], location: SourceLocation)]>([])

  static func record(_ failure: Failure, at location: SourceLocation) {
    ofTestCase?.failures.withLock { $0.append((failure.holes, location)) }
    if failure.holes.isEmpty {
      Issue.record("\(failure.report)", sourceLocation: location)
    } else if ofTestCase == nil {
      Issue.record(NotJudgedYet(holes: failure.holes), sourceLocation: location)
    }
  }

  /// Runs a test case, and then reports the holes that its first scenario needs.
  static func collecting(_ testCase: () async throws -> Void) async rethrows {
    let verdicts = Verdicts()
    try await $ofTestCase.withValue(verdicts, operation: testCase)
    let failures = verdicts.failures.withLock { $0 }
    guard let first = failures.first, !failures.contains(where: \.holes.isEmpty) else { return }
    Issue.record(NotJudgedYet(holes: first.holes), sourceLocation: first.location)
  }
}
