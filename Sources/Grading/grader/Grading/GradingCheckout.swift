import Console
import Course
import Foundation

/// A copy of the course in which one submission after the other is built and tested.
///
/// Each lab has build folders of its own (`LabBuilds`), in which only what the submission changes is rebuilt.
struct GradingCheckout {
  let course: CourseCopy
  let judge: Judge
  let plan: GradingPlan
  /// Those of the plan, as far as this machine has room for them beside the other jobs.
  private let limits: Limits
  /// The package that is built.
  let package: Checkout
  /// The folder that holds it and everything else.
  let folder: URL
  /// Whether this is the one at which the course's own solutions are tested.
  let isFirst: Bool

  /// One of several, at each of which a submission is graded at a time.
  init(number: Int, of count: Int, course: CourseCopy, judge: Judge, plan: GradingPlan, in checkout: Checkout) throws {
    self.course = course
    self.judge = judge
    self.plan = plan
    limits = plan.limits.fitting(mebibytes: Int(ProcessInfo.processInfo.physicalMemory >> 20) / count)
    isFirst = number == 1
    folder = try checkout.makeFolder(".build/lab/grade/\(number)")
    package = Checkout(root: try checkout.makeFolder(".build/lab/grade/\(number)/package"))
  }

  /// The result of a lab: the output of the compiler, the reason why it was not tested, or the results of its tests.
  enum Finding {
    case notCompiled(String)
    case notTested(String)
    case tested(SuiteRunner.Outcome, hasMeddled: Bool)
  }

  /// Builds a lab once from the course itself, so that little is built for each submission.
  func prepare(_ exam: Exam, on terminal: Terminal) throws {
    if let previous = plan.exams.prefix(while: { $0 != exam }).last {
      for program in programs { try builds(program).seed(exam, from: previous) }
    }
    try withBuilds(of: exam) { try buildReference(exam, on: terminal) }
  }

  private func buildReference(_ exam: Exam, on terminal: Terminal = .silent) throws {
    try Sandbox.sweep(folder)
    try course.lay([:], in: package)
    for program in programs {
      if let output = try build(exam, program, from: .reference).build(on: terminal) {
        throw CommandError.environment("the course itself does not compile:\n\(output.summary)")
      }
    }
  }

  /// Builds and tests a lab with a submission's files.
  ///
  /// - Parameter seedBase: the first seed of the randomized tests.
  func examine(
    _ exam: Exam, with files: [String: String], from seedBase: UInt64, reference: ReferenceResults
  ) throws -> Finding {
    try course.lay(files, in: package)
    return try withBuilds(of: exam) { try examine(exam, from: seedBase, reference: reference) }
  }

  private func examine(_ exam: Exam, from seedBase: UInt64, reference: ReferenceResults) throws -> Finding {
    let deadline = ContinuousClock.now + .seconds(limits.seconds)
    for program in programs {
      switch try build(exam, program, from: exam.source).build(within: limits, until: deadline) {
      case .failed(let output): return .notCompiled(output.summary)
      case .stopped(let why):
        try rebuild(exam)
        return .notTested(why)
      case .built: break
      }
    }
    let guarded = [package.root] + programs.map { builds($0).active }
    let before = Inventory(of: guarded)
    let outcome = try play(exam, from: seedBase, reference)
    let hasMeddled = Inventory(of: guarded) != before
    if hasMeddled { try rebuild(exam) }
    return .tested(outcome, hasMeddled: hasMeddled)
  }

  // MARK: Builds

  /// What is built of a submission.
  private var programs: [GradingProgram] { plan.countsParts ? [.submission, .together] : [.submission] }

  private func build(_ exam: Exam, _ program: GradingProgram, from source: CodeSource) throws -> SuiteBuild {
    try SuiteBuild(
      ofCopy: package.root, lesson: exam.lesson, source: source, scratch: builds(program).active, program: program)
  }

  private func builds(_ program: GradingProgram) -> LabBuilds {
    LabBuilds(in: folder.appending(path: program.rawValue))
  }

  /// Runs the body with the lab's build folders active.
  private func withBuilds<Result>(of exam: Exam, _ body: () throws -> Result) throws -> Result {
    for program in programs { try builds(program).activate(exam) }
    defer { for program in programs { builds(program).deactivate(exam) } }
    return try body()
  }

  /// Recreates everything that a submission may have changed.
  func restore() throws {
    for url in [package.root] + programs.map({ builds($0).folder }) { try? FileManager.default.removeItem(at: url) }
    for exam in plan.exams { try prepare(exam, on: .silent) }
  }

  /// Recreates the package and the active build folders.
  private func rebuild(_ exam: Exam) throws {
    try? FileManager.default.removeItem(at: package.root)
    for program in programs { try builds(program).clearActive() }
    try buildReference(exam)
  }
}

// MARK: Tests

extension GradingCheckout {
  /// Plays the tests of a lab against the course's own solution.
  func playReference(_ lesson: Lesson) throws -> ReferenceResults {
    let exam = Exam(lesson: lesson, stack: .reference)
    return try withBuilds(of: exam) { try playReference(exam) }
  }

  private func playReference(_ exam: Exam) throws -> ReferenceResults {
    let lesson = exam.lesson
    let outcome = try playJudged(exam, of: .reference, choice(for: lesson, from: plan.seedBase))
    // The judge plays no run for a test of a part.
    let judged = lesson.inOrder(try passed(outcome, of: lesson).filter { !$0.sizes.isEmpty })
    let suite = try package.testNames(of: lesson)
    try suite.requireMatch(outcome.results, expecting: suite.names, of: lesson)
    guard plan.countsParts else { return ReferenceResults(judged: judged) }
    let others = try playReported(exam, of: .reference, choice(for: lesson, from: plan.seedBase), skipping: judged)
    return ReferenceResults(judged: judged, reported: lesson.inOrder(try passed(others, of: lesson)))
  }

  /// The results of the course's own solution, which passes all tests.
  private func passed(_ outcome: SuiteRunner.Outcome, of lesson: Lesson) throws -> [TestResult] {
    guard outcome.cut == nil else {
      throw CommandError.usage(
        "the tests of lesson \(lesson.number) take longer than \(plan.limits.seconds) s with the course's own solution;"
          + " give --time-limit more")
    }
    if let failing = outcome.results.first(where: { !$0.passed }) {
      throw CommandError.failed(
        "the course's own solution of lesson \(lesson.number) fails \(failing.test) on the seeds from \(plan.seedBase):"
          + " \(failing.headline ?? ""). Take other seeds, and report it to the authors of the course")
    }
    guard !outcome.results.isEmpty else {
      throw CommandError.environment("the tests of lesson \(lesson.number) did not run: \(outcome.unexplained ?? "")")
    }
    return outcome.results
  }

  /// Plays the tests of a submission, each where the reference has passed it.
  private func play(
    _ exam: Exam, from seedBase: UInt64, _ reference: ReferenceResults
  ) throws -> SuiteRunner.Outcome {
    let choice = try choice(for: exam.lesson, from: seedBase)
    var outcome = try playJudged(exam, of: exam.source, choice)
    outcome.results.removeAll { result in !reference.judged.contains { $0.test == result.test } }
    guard !reference.reported.isEmpty, outcome.cut == nil else { return outcome }
    let reported = try playReported(exam, of: exam.source, choice, skipping: reference.judged)
    outcome.results += reported.results
    outcome.cut = reported.cut
    return outcome
  }

  /// Has the judge play its tests with the servers of a submission.
  private func playJudged(
    _ exam: Exam, of source: CodeSource, _ choice: SuiteRunner.Choice
  ) throws -> SuiteRunner.Outcome {
    let servers = try build(exam, .submission, from: source).submissionProgram
    return try run(judge.build(of: exam.lesson), against: servers).run(choice)
  }

  /// Runs tests in the submission's own process, which also writes their results.
  private func playReported(
    _ exam: Exam, of source: CodeSource, _ choice: SuiteRunner.Choice, skipping judged: [TestResult]
  ) throws -> SuiteRunner.Outcome {
    var choice = choice
    choice.skipped = judged.map(\.test)
    return try run(build(exam, .together, from: source), against: nil).run(choice)
  }

  private func run(_ build: SuiteBuild, against servers: URL?) -> SuiteRunner {
    SuiteRunner(build: build, terminal: Terminal()) { try Sandbox(in: folder, servers: servers, limits: plan.limits) }
  }

  private func choice(for lesson: Lesson, from seedBase: UInt64) throws -> SuiteRunner.Choice {
    var choice = SuiteRunner.Choice(seeds: plan.seeds, seedBase: seedBase)
    // Tests in the sandbox cannot read the package, and the judge may have been built at another path.
    choice.options.points = try package.testNames(of: lesson).points
    choice.maxHangs = 3
    choice.deadline = .now + .seconds(plan.limits.seconds)
    // A run takes less than a second, on a busy machine more. But one run that never ends must not use up the time of
    // all tests.
    choice.options.timeLimit = min(20, max(2, plan.limits.seconds / 8))
    return choice
  }
}

/// The tests of a lesson, as the course's own solution passes them.
struct ReferenceResults: Equatable {
  /// Those that the judge plays.
  var judged: [TestResult] = []
  /// Those that run in the submission's own process, and that count anyway.
  var reported: [TestResult] = []

  var all: [TestResult] { judged + reported }

  /// Those that there are for a lesson that is solved in this form. Another design has none of the course's parts:
  /// where the tests of these count, the others are worth as much as all.
  func fitting(_ form: Form, of lesson: Lesson, at course: Checkout) throws -> ReferenceResults {
    guard form == .open, !reported.isEmpty else { return self }
    let points = try course.testNames(of: lesson, in: form).points
    func fitting(_ results: [TestResult]) -> [TestResult] {
      results.compactMap { result in
        var result = result
        guard let worth = points[result.test] else { return nil }
        result.points = worth
        return result
      }
    }
    return ReferenceResults(judged: fitting(judged), reported: fitting(reported))
  }
}
