import Console
import Course

extension Report {
  /// Adds what helps to find the cause of the reported failure.
  mutating func diagnose(for command: TestCommand, with runner: SuiteRunner, in checkout: Checkout) throws {
    guard let original = mainTest else { return }
    let starter = StarterCode(of: grade, in: checkout)
    if command.format == .text { shrunk = try runner.shrinking(original) }
    let page = try RunPage(of: grade, reportedTest: mainTest, offersCode: !runner.build.instrumented.isEmpty)
    try page?.write(in: checkout)
    browserHint = page?.browserHint
    postMortem = try grade.reportedTest.flatMap { try runner.postMortem(of: $0) }
    if original.verdict == .failed, let map = try runner.counterMap() {
      for result in [mainTest, otherTest].compactMap(\.self) {
        functions[result.test] =
          result.termination == nil
          ? result.shownFailure?.diagnosis.map { ExecutedFunctions(of: $0, map: map, starter: starter) }
          : postMortem.map { ExecutedFunctions(of: $0, map: map, starter: starter) }
      }
    }
    warnings = runner.build.warnings.filter { !starter.causes($0, openHoles: grade.openHoles) }
    let located = command.printsEditorProblems ? grade.allResults : [grade.reportedTest].compactMap(\.self)
    testLocations = TestLocations(
      files: checkout.files(below: grade.lesson.testFolder),
      statements: try runner.failingStatements(of: located.filter { $0.verdict == .failed }))
  }

  /// Lists at most `limit` compiler warnings, starting with those in the functions that the report names.
  func warningList(limit: Int) -> String {
    let named = functions.values.flatMap(\.functions)
    func sortKey(_ warning: CompilerWarning) -> (Int, Int) {
      (
        named.contains { $0.path == warning.path && $0.lines.contains(warning.line) } ? 0 : 1,
        warning.isAboutLet ? 1 : 0
      )
    }
    let shown = warnings.sorted { sortKey($0) < sortKey($1) }.prefix(limit)
    let rest = warnings.count > limit ? ["… and \(counted(warnings.count - limit, "more warning")); see --verbose"] : []
    return (shown.map(\.text) + rest).joined(separator: "\n")
  }
}
