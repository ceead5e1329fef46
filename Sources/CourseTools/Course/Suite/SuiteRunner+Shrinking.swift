extension SuiteRunner {
  /// Repeats a test's failing run and shrinks it. Returns the result with the short run in its place, or nil if
  /// the run cannot be shrunk.
  ///
  /// This is a separate step, so that only the failure that a user will read costs any time.
  package func shrinking(_ result: TestResult) throws -> TestResult? {
    guard result.termination == nil, let original = result.shownFailure, original.diagnosis?.canShrink == true else {
      return nil
    }
    defer { terminal.endProgress() }
    var request = RunRequest(only: result.test, run: original.run)
    request.options.shrinks = true
    request.outputFile = "shrinking.txt"
    // A test can fail several times with one seed. This is the failure that a replay shows.
    guard var shrunk = try runProcess(request).results.first?.shownFailure, shrunk.diagnosis?.shrinking != nil,
      shrunk.category == original.category
    else { return nil }
    shrunk.failing = original.failing
    shrunk.seedCount = original.seedCount
    var result = result
    result.failures = [shrunk]
    return result
  }
}
