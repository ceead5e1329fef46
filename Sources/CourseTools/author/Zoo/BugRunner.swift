import CompilerDriver
import Console
import Course
import Foundation

/// Tests one edit at a time: compiles it, links a separate test executable, and runs the suite.
struct BugRunner: Sendable {
  /// The result of testing an edit.
  enum Outcome {
    case doesNotCompile(errors: String)
    case completed([TestResult])
  }

  let baseline: BaselineBuild
  /// The kind of every test in the lesson, keyed by name.
  let tests: [String: TestResult.Kind]
  let quickTests: [String]
  var compiler: ModuleCompiler
  /// Whether to skip the runs that depend on the seed base.
  var onlyFixedSeeds = false

  private var lesson: Lesson { baseline.suite.lesson }
  private var program: URL { compiler.folder.url("tests") }

  /// The tests to run for an edit.
  enum TestScope: Equatable {
    /// Run the tests until one of them fails in a way that settles the verdict.
    case untilSettled
    /// Run all non-randomized tests, and the randomized ones only if the verdict is still unsettled. The reported
    /// failure is derived from these results.
    case allScripts
    /// Run all randomized tests, and no others.
    case allRandom
  }

  /// Runs the tests with some of the package's files replaced.
  ///
  /// - Parameters:
  ///   - texts: the replacement contents, keyed by path.
  ///   - likely: the tests to run first, because one of them is likely to settle the verdict.
  ///   - shouldStop: returns whether a failing test makes the remaining tests unnecessary.
  mutating func runTests(
    _ texts: [String: String], on scope: TestScope = .untilSettled, likely: [String] = [],
    until shouldStop: @escaping @Sendable (TestResult) -> Bool
  ) throws -> Outcome {
    let stopCondition = scope == .untilSettled ? shouldStop : nil
    do {
      try compiler.build(baseline.modules.module(baseline.suite.testTarget), with: texts, to: program)
    } catch BuildFailure.errors(let errors) {
      return .doesNotCompile(errors: errors)
    }
    let runner = try suiteRunner()
    var results: [TestResult] = []
    // Starting a process is cheap, so run the slow tests only if the fast ones miss the edit.
    let deterministic = tests.keys.filter { tests[$0] != .random }
    if scope == .allRandom {
      var runRequest = SuiteRunner.RunRequest()
      runRequest.included = tests.keys.filter { tests[$0] == .random }
      runRequest.maxHangs = 1
      return .completed(try runner.run(runRequest).results)
    }
    for group in scope == .allScripts ? [deterministic, nil] : [likely, quickTests, nil] {
      var runRequest = runRequest(until: stopCondition)
      runRequest.skipped = results.map(\.test)
      runRequest.included = group?.filter { !runRequest.skipped.contains($0) }
      if runRequest.included?.isEmpty == true { continue }
      results += try runner.run(runRequest).results
      if results.contains(where: { !$0.passed && shouldStop($0) }) { return .completed(lesson.inOrder(results)) }
    }
    // An edit survives only if every test has run.
    let completed = Set(results.map(\.test))
    guard let missing = tests.keys.filter({ !completed.contains($0) }).min() else {
      return .completed(lesson.inOrder(results))
    }
    throw CommandError.environment("the test process for lesson \(lesson.number) exited before \(missing) ran")
  }

  private func runRequest(until shouldStop: (@Sendable (TestResult) -> Bool)?) -> SuiteRunner.RunRequest {
    var runRequest = SuiteRunner.RunRequest(shouldStop: shouldStop)
    runRequest.options.onlyFixedSeeds = onlyFixedSeeds
    return runRequest
  }

  /// The runner of the test executable with the latest edit.
  func suiteRunner() throws -> SuiteRunner {
    var build = try SuiteBuild(ofCopy: baseline.suite.package, lesson: lesson, scratch: compiler.folder.root)
    build.isSearch = baseline.suite.isSearch
    return SuiteRunner(build: build, terminal: .silent, program: program)
  }
}
