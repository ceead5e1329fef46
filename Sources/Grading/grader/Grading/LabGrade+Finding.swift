import Console
import Course

/// From the results of the tests to points.
extension LabGrade {
  /// The grade of a lab whose tests ran, or could not run.
  ///
  /// - Parameters:
  ///   - reference: the results of the course's own solution: all tests that count, with their points.
  ///   - remarks: the remarks so far.
  init(
    _ exam: Exam, _ finding: GradingCheckout.Finding, reference: ReferenceResults, plan: GradingPlan, remarks: [String],
    seconds: Double
  ) {
    var remarks = remarks
    let state: State
    var tests = TestGrade.notRun(reference)
    switch finding {
    case .notCompiled(let output): state = .notCompiled(output.cut(to: 20_000))
    case .notTested(let why): state = .stopped(why)
    case .tested(let outcome, let hasMeddled):
      state = Self.state(of: outcome, tests: reference.all.count, plan)
      tests = zip(tests, reference.all).map { test, reference in
        outcome.results.first { $0.test == test.test }.map { TestGrade(test, $0, reference, exam) } ?? test
      }
      if hasMeddled { remarks.append("changed files of the grader while it was tested; they were restored") }
      remarks += Self.remarks(on: tests, outcome)
    }
    self.init(
      lesson: exam.lesson.number, title: exam.lesson.title, stack: exam.stack, state: state, tests: tests,
      remarks: remarks, seconds: seconds)
  }

  /// The grade of a lab of which there are no files.
  init(missing exam: Exam, reference: ReferenceResults) {
    self.init(
      lesson: exam.lesson.number, title: exam.lesson.title, stack: exam.stack, state: .missing,
      tests: TestGrade.notRun(reference))
  }

  private static func state(of outcome: SuiteRunner.Outcome, tests count: Int, _ plan: GradingPlan) -> State {
    switch outcome.cut {
    case .time: return .stopped("the tests were not done in \(plan.limits.seconds) s")
    case .hangs(let number) where outcome.results.count < count:
      return .stopped("\(counted(number, "test")) \(afterHangs)")
    case .hangs, nil: break
    }
    if outcome.results.isEmpty {
      let words = outcome.unexplained.map { ": \($0)" } ?? ""
      return .stopped("the tests ended before the first of them began, or their records were destroyed\(words)")
    }
    return outcome.results.count < count ? .stopped("the process was ended between two tests") : .graded
  }

  private static func remarks(on tests: [TestGrade], _ outcome: SuiteRunner.Outcome) -> [String] {
    let deaths = Dictionary(grouping: outcome.results.compactMap(\.death), by: \.summary)
    let counts = deaths.sorted { $0.key < $1.key }.map { "\(counted($1.count, "test")): \($0)" }
    let changeable = outcome.results.count { $0.properties.contains("Determinism") }
    let reported = tests.filter(\.isReported).reduce(0) { $0 + $1.points }
    return counts + (changeable == 0 ? [] : ["not deterministic in \(counted(changeable, "test"))"])
      + (reported == 0 ? [] : ["\(counted(reported, "point")) rest on what the submission's own process reports"])
  }
}

extension TestGrade {
  /// All tests that count, before any of them is run.
  static func notRun(_ reference: ReferenceResults) -> [TestGrade] {
    reference.judged.map { TestGrade(notRun: $0, isReported: false) }
      + reference.reported.map { TestGrade(notRun: $0, isReported: true) }
  }

  private init(notRun test: TestResult, isReported: Bool) {
    self.init(
      test: test.test, title: test.title, section: test.section, passed: false, of: test.points, seeds: 0, seconds: 0,
      isReported: isReported)
  }

  /// A test that was played. Its points are those that the course gives it.
  fileprivate init(_ test: TestGrade, _ result: TestResult, _ reference: TestResult, _ exam: Exam) {
    self.init(
      test: test.test, title: test.title, section: test.section,
      passed: result.passed && result.digests.count == reference.digests.count, of: test.of, seeds: result.seeds,
      seconds: result.seconds, isReported: test.isReported)
    guard !passed else { return }
    headline = (result.death.map { "the run \($0.words)" } ?? result.headline ?? Self.incomplete).cut(to: 500)
    report = result.shownFailure.map { ($0.report.isEmpty ? $0.headline : $0.report).cut(to: 20_000) }
    failedRuns = result.failures.compactMap(\.run) + (result.death == nil ? [] : result.lastRun.map { [$0] } ?? [])
    replay = failedRuns.first.map { run in
      "swift run lab replay \(exam.lesson.number) \(test.test) --servers \(run.servers) --seed \(run.seed)"
        + exam.source.option
    }
  }

  private static let incomplete = "the test says that it ended, but not all of its runs were played"
}

extension Termination {
  /// What the instructor reads about all tests that ended so: not where each of them did, but which limit it was.
  fileprivate var summary: String {
    switch kind {
    case .trapped: "a trap"
    case .exited: "the code under test ended the process"
    case .endless: "did not end within the time limit"
    case .crowded, .memory, .forged: words
    }
  }
}

extension String {
  /// The text, or the beginning of it and a word about the rest. Text of a submission may have any length.
  fileprivate func cut(to length: Int) -> String {
    utf8.count <= length ? self : prefix(length) + " … (cut: \(utf8.count) bytes in all)"
  }
}
