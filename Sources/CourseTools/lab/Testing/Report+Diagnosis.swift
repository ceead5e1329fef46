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

  /// Nil unless a failure shows that the lab's code is wrong.
  private func locator(
    with runner: SuiteRunner, in checkout: Checkout
  ) throws -> (locator: FaultLocator, starter: StarterCode)? {
    guard let focus = grade.focus, focus.verdict == .failed else { return nil }
    // A student's own test may itself be wrong, unless the servers violate safety or trap in it.
    let isOwn = grade.failing.isEmpty
    let isConclusive = !isOwn || focus.category == .safety || focus.death != nil && focus.lastRun != nil
    guard isConclusive, let map = try runner.counterMap() else { return nil }
    let results = grade.results + (isOwn ? [focus] : [])
    let starter = StarterCode(of: grade, in: checkout)
    return (FaultLocator(results, isWholeSuite: only == nil && !isCut, map: map, origin: starter.origin), starter)
  }
}
