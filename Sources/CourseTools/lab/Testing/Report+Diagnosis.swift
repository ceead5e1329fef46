import Course

extension Report {
  /// Chooses the failure to report, and adds what helps to find its cause.
  mutating func diagnose(for command: TestCommand, with runner: SuiteRunner, in checkout: Checkout) throws {
    let location = try locator(with: runner, in: checkout)
    if !grade.failing.isEmpty, let first = grade.focus {
      grade.clearest = location?.locator.clearestFailure(like: first)
    }
    if command.format == .text { shrunk = try grade.focus.flatMap(runner.shrinking) }
    let page = RunPage(of: grade, focus: shrunk)
    try page?.write(in: checkout)
    invitation = page?.invitation
    postMortem = try grade.focus.flatMap { try runner.postMortem(of: $0) }
    if let (locator, starter) = location, let focus {
      let terminated = postMortem.map { locator.suspects(ofTerminated: focus, stack: $0.stack, in: checkout.root) }
      places = starter.places(of: terminated ?? locator.suspects(of: focus))
    }
    let located = command.tellsEditor ? grade.allResults : [grade.focus].compactMap(\.self)
    testPlaces = TestPlaces(
      files: checkout.files(below: grade.lesson.testFolder),
      statements: try runner.failingStatements(of: located.filter { $0.verdict == .failed }))
  }

  /// Nil unless a test of the course has failed, because a student's own test may itself be wrong.
  private func locator(
    with runner: SuiteRunner, in checkout: Checkout
  ) throws -> (locator: FaultLocator, starter: StarterCode)? {
    guard !grade.failing.isEmpty, grade.focus?.verdict == .failed, let map = try runner.counterMap() else { return nil }
    let starter = StarterCode(of: grade, in: checkout)
    return (FaultLocator(grade.results, isWholeSuite: only == nil && !isCut, map: map, origin: starter.origin), starter)
  }
}
