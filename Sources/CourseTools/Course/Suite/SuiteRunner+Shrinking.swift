extension SuiteRunner {
  /// Repeats a test's failing run and shrinks it. Returns the result with the short run in its place, or nil if
  /// the run cannot be shrunk.
  ///
  /// This is a separate step, so that only the failure that a user will read costs any time.
  package func shrinking(_ result: TestResult) throws -> TestResult? {
    guard result.death == nil, let original = result.shownFailure, original.diagnosis?.canShrink == true else {
      return nil
    }
    defer { terminal.endProgress() }
    var choice = RunRequest(only: result.test, run: original.run)
    (choice.options.shrinks, choice.outputFile) = (true, "shrinking.txt")
    let failures = try runProcess(choice).results.first?.failures ?? []
    guard var short = failures.first(where: { $0.property == original.property && $0.diagnosis?.shrinking != nil }),
      let place = result.failures.firstIndex(of: original)
    else { return nil }
    (short.failing, short.played) = (original.failing, original.played)
    var result = result
    result.failures[place] = short
    return result
  }
}
