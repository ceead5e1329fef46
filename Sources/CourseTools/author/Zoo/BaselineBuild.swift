import CompilerDriver
import Console
import Course
import Foundation
import KnownBugs

/// A build of the unedited package for one lesson's suite. All of that lesson's edits are compiled against it.
struct BaselineBuild: Sendable {
  /// The suite, in a copy of the package that does not change while edits are tested.
  let suite: SuiteBuild
  let modules: ModuleBuild
  private let folder: Folder

  /// Updates the copy and builds what its tests import, optionally with the search presets as the tests.
  init(_ zoo: Zoo, isSearch: Bool = false, on terminal: Terminal) throws {
    folder = zoo.checkout.subfolder(".build/lab/zoo")
    var suite = try SuiteBuild(ofCopy: zoo.copy(), lesson: zoo.lesson, scratch: folder.makeFolder("modules"))
    suite.isSearch = isSearch
    self.suite = suite
    modules = try ModuleBuild(
      [suite.testTarget], of: suite.package, environment: suite.environment, in: Folder(suite.scratch))
    try modules.update(includesPrograms: false, on: terminal, failure: Self.failure)
  }

  private static func failure(_ errors: String) -> CommandError {
    .failed("the reference solution does not compile:\n\(errors)")
  }

  /// Creates a compiler with its own output folder, so that several can run in parallel.
  func compiler(number: Int) -> ModuleCompiler {
    ModuleCompiler(above: modules, of: suite.package, in: folder.subfolder("worker-\(number)"))
  }

  /// Builds the suite, checks that it passes without edits, and returns one runner per job.
  func runners(_ jobs: Int, _ terminal: Terminal) throws -> [BugRunner] {
    try modules.update(on: terminal, failure: Self.failure)
    let runner = SuiteRunner(build: suite, terminal: terminal, program: modules.program(suite.testTarget))
    let results = try runner.run(SuiteRunner.RunRequest()).results
    guard !results.isEmpty else { throw CommandError.environment("the suite ran no tests") }
    if let failing = results.first(where: { !$0.passed }) {
      throw CommandError.failed("the suite fails even without a bug: \(failing.test): \(failing.headline ?? "")")
    }
    return (1...jobs).map { number in
      BugRunner(
        baseline: self, tests: Dictionary(uniqueKeysWithValues: results.map { ($0.test, $0.kind) }),
        quickTests: Self.quickTests(results), compiler: compiler(number: number))
    }
  }

  /// The fastest tests, which together take at most a tenth of the suite's time.
  private static func quickTests(_ results: [TestResult]) -> [String] {
    var remaining = results.reduce(0) { $0 + $1.seconds } / 10
    return results.sorted { $0.seconds < $1.seconds }.prefix { result in
      remaining -= result.seconds
      return remaining >= 0
    }.map(\.test)
  }
}
