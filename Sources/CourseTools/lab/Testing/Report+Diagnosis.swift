import Console
import Course

extension Report {
  /// Adds what helps to find the cause of the reported failure.
  mutating func diagnose(for command: TestCommand, with runner: SuiteRunner, in checkout: Checkout) throws {
    guard reportedTest != nil else { return }
    let starter = StarterCode(of: grade, in: checkout)
    let locator = try locator(with: runner, starter: starter)
    if command.format == .text { shrunk = try grade.reportedTest.flatMap(runner.shrinking) }
    let page = try RunPage(of: grade, reportedTest: shrunk, offersCode: !runner.build.instrumented.isEmpty)
    try page?.write(in: checkout)
    browserHint = page?.browserHint
    postMortem = try grade.reportedTest.flatMap { try runner.postMortem(of: $0) }
    if let locator, let reportedTest {
      let terminated = postMortem.map {
        locator.suspects(ofTerminated: reportedTest, stack: $0.stack, in: checkout.root)
      }
      suspects = starter.suspectFunctions(of: terminated ?? locator.suspects(of: reportedTest))
    }
    warnings = runner.build.warnings.filter { !starter.causes($0, openHoles: grade.openHoles) }
    let located = command.printsEditorProblems ? grade.allResults : [grade.reportedTest].compactMap(\.self)
    testLocations = TestLocations(
      files: checkout.files(below: grade.lesson.testFolder),
      statements: try runner.failingStatements(of: located.filter { $0.verdict == .failed }))
  }

  /// Lists at most `limit` compiler warnings, starting with those in the likeliest suspects.
  func warningList(limit: Int) -> String {
    func rank(_ warning: CompilerWarning) -> Int {
      suspects.locations.firstIndex { $0.path == warning.path && $0.lines.contains(warning.line) } ?? .max
    }
    func sortKey(_ warning: CompilerWarning) -> (Int, Int) { (rank(warning), warning.isAboutLet ? 1 : 0) }
    let shown = warnings.sorted { sortKey($0) < sortKey($1) }.prefix(limit)
    let rest = warnings.count > limit ? ["… and \(counted(warnings.count - limit, "more warning")); see --verbose"] : []
    return (shown.map(\.text) + rest).joined(separator: "\n")
  }

  /// Nil unless a failure shows that the lab's code is wrong.
  private func locator(with runner: SuiteRunner, starter: StarterCode) throws -> FaultLocator? {
    guard let reportedTest = grade.reportedTest, reportedTest.verdict == .failed else { return nil }
    // A student's own test may itself be wrong, unless the servers break a rule or trap in it.
    let isStudentTest = grade.failing.isEmpty
    let crashedInSimulation = reportedTest.termination != nil && reportedTest.lastRun != nil
    let isConclusive = !isStudentTest || [.safety, .rule].contains(reportedTest.category) || crashedInSimulation
    guard isConclusive, let map = try runner.counterMap() else { return nil }
    let results = grade.results + (isStudentTest ? [reportedTest] : [])
    return FaultLocator(results, isWholeSuite: only == nil && !stoppedEarly, map: map, origin: starter.origin)
  }
}
