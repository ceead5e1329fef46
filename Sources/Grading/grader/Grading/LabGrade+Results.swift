import Console
import Course

/// Converts test results into points.
extension LabGrade {
  /// The grade of a lab whose tests ran, or could not run.
  ///
  /// - Parameters:
  ///   - reference: the reference solution's results, which list all tests that count and their points.
  ///   - remarks: the remarks so far.
  init(
    _ target: GradingTarget, _ labResult: LabTester.LabResult, reference: ReferenceResults, plan: GradingPlan,
    remarks: [String], seconds: Double
  ) {
    var remarks = remarks
    let state: State
    var tests = TestGrade.notRun(reference)
    switch labResult {
    case .notCompiled(let output): state = .notCompiled(output.truncatedWithSize(to: 20_000))
    case .notTested(let reason): state = .stopped(reason)
    case .tested(let outcome, _):
      state = Self.state(of: outcome, tests: reference.all.count, plan)
      tests = zip(tests, reference.all).map { test, reference in
        guard var result = outcome.results.first(where: { $0.test == test.test }) else { return test }
        // A rubric marks behavior, so reaching a placeholder is not a failure in itself.
        result.failures.removeAll(where: \.isUnjudged)
        return TestGrade(test, result, reference, target)
      }
      // A remark may contain text from the submission's process, which can read the hidden tests that it runs.
      let visible = outcome.results.filter { reference.traits[$0.test]?.contains(.hidden) != true }
      if tests.contains(where: { $0.rule == TestResult.interfaceRule }) {
        remarks.append("the hidden component tests do not compile with these files, so they count as failed")
      }
      remarks += Self.remarks(on: visible)
    }
    self.init(
      lesson: target.lesson.number, title: target.lesson.title, stack: target.stack, state: state, tests: tests,
      remarks: remarks, seconds: seconds)
  }

  /// The grade of a lab that was not built.
  init(_ target: GradingTarget, _ state: State, reference: ReferenceResults) {
    self.init(
      lesson: target.lesson.number, title: target.lesson.title, stack: target.stack, state: state,
      tests: TestGrade.notRun(reference))
  }

  private static func state(of outcome: SuiteRunner.Outcome, tests count: Int, _ plan: GradingPlan) -> State {
    switch outcome.stopReason {
    case .time: return .stopped("the tests did not finish within \(plan.limits.seconds) s")
    case .hangs(let number) where outcome.results.count < count:
      return .stopped("\(counted(number, "test")) \(timeoutSuffix)")
    case .hangs, nil: break
    }
    if outcome.results.isEmpty {
      return .stopped("the test process exited before the first test, or its results were destroyed")
    }
    return outcome.results.count < count ? .stopped("the test process was terminated between two tests") : .graded
  }

  private static func remarks(on results: [TestResult]) -> [String] {
    let terminations = Dictionary(grouping: results.compactMap(\.termination), by: \.summary)
    let counts = terminations.sorted { $0.key < $1.key }.map { "\(counted($1.count, "test")): \($0)" }
    let nondeterministic = results.count { $0.properties.contains("Determinism") }
    return counts + (nondeterministic == 0 ? [] : ["not deterministic in \(counted(nondeterministic, "test"))"])
  }
}

extension TestGrade {
  /// All tests that count, marked as not run.
  static func notRun(_ reference: ReferenceResults) -> [TestGrade] {
    reference.judged.map { TestGrade(notRun: $0, isReported: false, in: reference) }
      + reference.reported.map { TestGrade(notRun: $0, isReported: true, in: reference) }
  }

  private init(notRun test: TestResult, isReported: Bool, in reference: ReferenceResults) {
    self.init(
      test: test.test, title: test.title, section: test.section, passed: false, of: test.points, seeds: 0, seconds: 0,
      isReported: isReported, traits: reference.traits[test.test] ?? [], inconclusive: .notRun)
  }

  /// The grade of a test that ran. Its points come from the reference results, not from the submission's.
  fileprivate init(_ test: TestGrade, _ result: TestResult, _ reference: TestResult, _ target: GradingTarget) {
    self.init(
      test: test.test, title: test.title, section: test.section,
      passed: result.passed && result.digests.count == reference.digests.count, of: test.of, seeds: result.seeds,
      seconds: result.seconds, isReported: test.isReported, traits: test.traits)
    guard !passed else { return }
    category = result.category ?? .progress
    stalls = category == .rule && result.stalls ? true : nil
    inconclusive = result.passed ? .notRun : result.inconclusive
    let scriptedInput = result.termination == nil ? result.shownFailure?.scriptedPeer : result.scriptedInput
    scriptedPeer = scriptedInput?.truncatedWithSize(to: 500)
    let fullHeadline = result.termination.map { "the run \($0.reason)" } ?? result.headline ?? Self.incomplete
    headline = fullHeadline.truncatedWithSize(to: 500)
    report = result.shownFailure.map { ($0.report.isEmpty ? $0.headline : $0.report).truncatedWithSize(to: 20_000) }
    failedRuns = result.failures.compactMap(\.run)
    if result.termination != nil, let terminatedRun = result.lastRun { failedRuns.append(terminatedRun) }
    rule = (result.termination?.property ?? result.shownFailure?.property)?.truncatedWithSize(to: 100)
    let reached = inconclusive == .hole && category != .safety ? result.limitingHoles : result.shownFailure?.holes
    holes = reached?.prefix(100).map { $0.truncatedWithSize(to: 10) } ?? []
    guard !traits.contains(.hidden) else { return }
    replay = result.failingRun?.replayCommand(
      lesson: target.lesson.number, test: test.test, sourceOption: target.source.option)
  }

  private static let incomplete = "the test reported success without completing all of its runs"
}

extension Termination {
  /// A description that groups similar terminations for the instructor. It names the limit, but not the location.
  fileprivate var summary: String {
    switch kind {
    case .trapped: "trapped"
    case .exited: "the code under test exited the process"
    case .timedOut: "did not finish within the time limit"
    case .resourceLimit, .memory, .forged: reason
    }
  }
}

extension String {
  /// Truncates the text and notes its full size. A submission can produce text of any length.
  fileprivate func truncatedWithSize(to length: Int) -> String {
    utf8.count <= length ? self : prefix(length) + " … (truncated from \(utf8.count) bytes)"
  }
}
