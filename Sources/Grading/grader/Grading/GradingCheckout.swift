import Console
import Course
import Foundation

/// A copy of the course in which submissions are built and tested, one at a time.
///
/// Each lab has its own build folders (`LabBuilds`), so only the code that a submission changes is rebuilt.
struct GradingCheckout {
  let course: CourseCopy
  let judge: Judge
  let plan: GradingPlan
  /// The plan's limits, reduced to this job's share of the machine's memory.
  private let limits: Limits
  /// The package that is built.
  let package: Checkout
  /// The folder that contains the package, its builds and its sandboxes.
  let folder: URL
  /// Whether the reference solutions are tested in this checkout.
  let isFirst: Bool

  /// Creates one of `count` checkouts that are used in parallel.
  init(number: Int, of count: Int, course: CourseCopy, judge: Judge, plan: GradingPlan, in checkout: Checkout) throws {
    self.course = course
    self.judge = judge
    self.plan = plan
    limits = plan.limits.fitting(mebibytes: Int(ProcessInfo.processInfo.physicalMemory >> 20) / count)
    isFirst = number == 1
    folder = try checkout.makeFolder(".build/lab/grade/\(number)")
    package = Checkout(root: try checkout.makeFolder(".build/lab/grade/\(number)/package"))
  }

  /// The result of a lab: the compiler's errors, the reason why it was not tested, or its test results.
  enum Finding {
    case notCompiled(String)
    case notTested(String)
    case tested(SuiteRunner.Outcome, hasMeddled: Bool)
  }

  /// Builds a lab from the reference solution, so that each submission needs only an incremental build.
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
        throw CommandError.environment("the reference solution does not compile:\n\(output.summary)")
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

  /// The programs to build from a submission.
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
  /// Runs a lab's tests against the reference solution.
  func playReference(_ lesson: Lesson) throws -> ReferenceResults {
    let exam = Exam(lesson: lesson, stack: .reference)
    return try withBuilds(of: exam) { try playReference(exam) }
  }

  private func playReference(_ exam: Exam) throws -> ReferenceResults {
    let lesson = exam.lesson
    let outcome = try playJudged(exam, of: .reference, choice(for: exam, from: plan.seedBase))
    // Component tests start no simulation in the judge, so they record no cluster sizes.
    let judged = lesson.inOrder(try passed(outcome, of: lesson).filter { !$0.sizes.isEmpty })
    let suite = try package.testNames(of: lesson)
    try suite.requireMatch(outcome.results, expecting: suite.names, of: lesson)
    let unjudged = suite.names.first { suite.traits[$0]?.isForgeable == false && !judged.map(\.test).contains($0) }
    if let unjudged, plan.rubric?.onlyUnforgeable == true {
      throw CommandError.environment("\(unjudged) calls the student's code; label it `direct` in its points.txt")
    }
    guard plan.countsParts else { return ReferenceResults(judged: judged, traits: suite.traits) }
    let others = try playReported(exam, of: .reference, choice(for: exam, from: plan.seedBase), skipping: judged)
    return ReferenceResults(
      judged: judged, reported: lesson.inOrder(try passed(others, of: lesson)), traits: suite.traits)
  }

  /// Returns the reference solution's results, and throws unless it passed every test.
  private func passed(_ outcome: SuiteRunner.Outcome, of lesson: Lesson) throws -> [TestResult] {
    guard outcome.cut == nil else {
      throw CommandError.usage(
        "the tests of lesson \(lesson.number) take longer than \(plan.limits.seconds) s with the reference solution;"
          + " increase --time-limit")
    }
    let active = outcome.results.filter { plan.rubric?.withdraws($0.test, inLab: lesson.number) != true }
    if let failing = active.first(where: { !$0.passed }) {
      throw CommandError.failed(
        "the reference solution for lesson \(lesson.number) fails \(failing.test) with seed base \(plan.seedBase):"
          + " \(failing.headline ?? ""). Use a different --seed-base, and report this to the course's maintainers")
    }
    guard !outcome.results.isEmpty else {
      throw CommandError.environment("the tests of lesson \(lesson.number) did not run: \(outcome.unexplained ?? "")")
    }
    return outcome.results
  }

  /// Runs a submission's tests, each in the same kind of process in which the reference solution passed it.
  private func play(
    _ exam: Exam, from seedBase: UInt64, _ reference: ReferenceResults
  ) throws -> SuiteRunner.Outcome {
    let choice = try choice(for: exam, from: seedBase)
    var outcome = try playJudged(exam, of: exam.source, choice)
    outcome.results.removeAll { result in !reference.judged.contains { $0.test == result.test } }
    guard !reference.reported.isEmpty, outcome.cut == nil else { return outcome }
    let reported = try playReported(exam, of: exam.source, choice, skipping: reference.judged)
    outcome.results += reported.results.filter { result in reference.reported.contains { $0.test == result.test } }
    outcome.cut = reported.cut
    return outcome
  }

  /// Runs the judge's tests against a submission's servers.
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

  private func choice(for exam: Exam, from seedBase: UInt64) throws -> SuiteRunner.Choice {
    var choice = SuiteRunner.Choice(seeds: plan.seeds, seedBase: seedBase)
    // Tests in the sandbox cannot read the package, and the judge may have been built at another path.
    let suite = try package.testNames(of: exam.lesson)
    (choice.options.points, choice.options.hiddenTests) = (suite.points, suite.hidden)
    choice.options.sourceOption = exam.source.option
    choice.maxHangs = 3
    choice.deadline = .now + .seconds(plan.limits.seconds)
    // A run normally takes less than a second, and longer on a busy machine. The limit keeps one hanging run from using
    // up the time for all tests.
    choice.options.timeLimit = min(20, max(2, plan.limits.seconds / 8))
    return choice
  }
}
