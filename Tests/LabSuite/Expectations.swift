import Checkers
import SuiteProtocol
import Synchronization
import Testing

/// Runs a scenario. In a student's own test, the first failed `#expect` or `#require` is thrown as a violation, so that
/// its report has the seed and the events of the run.
func throwingFailedExpectations(_ body: () throws -> Void) throws {
  guard SuiteOptions.current.isOwnTest == true else { return try body() }
  let firstFailure = Mutex<Issue?>(nil)
  var result = Result<Void, any Error>.success(())
  withKnownIssue(isIntermittent: true) {
    result = Result(catching: body)
  } matching: { issue in
    if issue.isFailure { firstFailure.withLock { $0 = $0 ?? issue } }
    return true
  }
  guard let issue = firstFailure.withLock({ $0 }) else { return try result.get() }
  let text = (["\(issue.kind)"] + issue.comments.map(\.rawValue)).joined(separator: "; ")
  var violation = Violation(.progress(.expectation), text)
  if let location = issue.sourceLocation { violation.site = CheckSite(path: location.filePath, line: location.line) }
  throw violation
}

extension Property {
  /// An expectation in a student's own test, which belongs to none of the course's rules.
  static let expectation = Property(Failure.expectation, "your own test", meaning: "")
}
