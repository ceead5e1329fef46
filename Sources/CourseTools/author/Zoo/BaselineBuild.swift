import Console
import Course
import Foundation
import KnownBugs

/// A build of the unedited package for one lesson's suite. All of that lesson's edits are compiled against it.
struct BaselineBuild: Sendable {
  let build: SuiteBuild
  let plan: CompilePlan
  private let checkout: Checkout
  /// The copy of the package, which does not change while edits are tested.
  private let package: URL

  /// Updates the copy and builds it, optionally with coverage counters, or with the search presets as its tests.
  init(_ zoo: Zoo, isInstrumented: Bool = false, isSearch: Bool = false, on terminal: Terminal) throws {
    checkout = zoo.checkout
    package = try zoo.copy().root.resolvingSymlinksInPath()
    var build = try SuiteBuild(
      ofCopy: Checkout(root: package), lesson: zoo.lesson, scratch: try checkout.makeFolder(".build/lab/zoo/build"))
    if isInstrumented, build.toolchain.hasCoverageTools { build.instrumented = zoo.lesson.stack }
    build.isSearch = isSearch
    self.build = build
    if let output = try build.build(on: terminal) {
      throw CommandError.failed("the reference solution does not compile:\n\(output.summary)")
    }
    plan = try CompilePlan(parsing: try build.folder.plan())
  }

  /// Creates a compiler with its own output folder, so that several can run in parallel.
  func compiler(number: Int) throws -> ModuleCompiler {
    ModuleCompiler(
      plan: plan, package: package, folder: try checkout.makeFolder(".build/lab/zoo/worker-\(number)"))
  }

  /// Checks that the suite passes without edits, and returns one runner per job. Returns a single runner on platforms
  /// where each edit requires building the whole package.
  func runners(_ jobs: Int, _ terminal: Terminal) throws -> [BugRunner] {
    let results = try SuiteRunner(build: build, terminal: terminal).run(SuiteRunner.RunRequest()).results
    guard !results.isEmpty else { throw CommandError.environment("the suite ran no tests") }
    if let failing = results.first(where: { !$0.passed }) {
      throw CommandError.failed("the suite fails even without a bug: \(failing.test): \(failing.headline ?? "")")
    }
    let linker =
      build.testProgram == nil
      ? nil : try Linker(of: plan, in: build.scratch, keepsDebugInfo: !build.instrumented.isEmpty)
    return try (1...(linker == nil ? 1 : jobs)).map { number in
      BugRunner(
        baseline: self, linker: linker, tests: Dictionary(uniqueKeysWithValues: results.map { ($0.test, $0.kind) }),
        quickTests: Self.quickTests(results),
        compiler: try compiler(number: number))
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
