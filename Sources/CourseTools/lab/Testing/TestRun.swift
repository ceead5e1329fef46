import Console
import Course

/// Builds a lesson and runs its tests. `ProgressRecorder` saves the results, and `Outcome` formats them.
struct TestRun {
  /// After this many tests hang, the rest are skipped. They would probably hang too, and each timeout takes seconds.
  private static let maxHangs = 3

  private let command: TestCommand
  private let context: Context
  private let build: SuiteBuild
  private let selection: TestSelection
  /// All of the lesson's tests, with their points in the student's chosen form.
  private let suite: PointsTable
  private let settings: CourseSettings

  private var lesson: Lesson { command.lesson }
  private var tests: [String] { selection.courseTests }
  private var testsLabFiles: Bool { command.source.isOwn && command.source != .latest }

  private var recorder: ProgressRecorder {
    ProgressRecorder(command: command, context: context, isEnabled: testsLabFiles && !selection.hasOnlyStudentTests)
  }

  /// Before anything is built, refuses a lesson that cannot be built, an unknown test, and a newer progress file.
  init(_ command: TestCommand, in context: Context) throws {
    self.command = command
    self.context = context
    try context.require(command.lesson, from: command.source)
    if command.source.isOwn { _ = try context.checkout.progress }
    let form = context.checkout.form(of: command.lesson, from: command.source)
    selection = try TestSelection(command.only, of: command.lesson, in: form, context.checkout)
    suite = try context.checkout.pointsTable(of: command.lesson, in: form)
    settings = try context.checkout.settings(for: [command.lesson])
    build = try SuiteBuild(
      of: context.checkout, lesson: command.lesson, source: command.source, release: command.release)
  }

  /// Builds and tests the lesson.
  ///
  /// - Parameters:
  ///   - first: a test to run early, along with the component tests.
  ///   - preview: receives the component failure that the report will show, or else the result of `first`, while the
  ///     other tests run. Without it, only a terminal's progress line names that failure.
  func run(first: String? = nil, preview: ((TestResult) -> Void)? = nil) throws -> Outcome {
    try FolderLock.withLock(build.scratch, on: context.terminal) { try buildAndTest(first: first, preview: preview) }
  }

  /// Tests the lesson in a finished build of several suites, without diagnosing a failure.
  ///
  /// - Parameter files: the checksum of the lesson's files in that build.
  func run(in shared: SuiteBuild, files: UInt32) throws -> Report {
    var build = shared
    build.lesson = lesson
    return try test(with: SuiteRunner(findingOwnTestsIn: build, terminal: context.terminal), files: files)
  }

  private func buildAndTest(first: String?, preview: ((TestResult) -> Void)?) throws -> Outcome {
    context.announce(build)
    let checksumBeforeBuild = try context.checkout.checksum(of: lesson)
    var build = build
    let (errors, ownTestErrors) = try build.build(
      ownTestsAreOptional: !selection.hasOnlyStudentTests, on: context.terminal)
    if let output = errors {
      try recorder.recordBrokenBuild(checksum: checksumBeforeBuild)
      return .broken(
        BrokenBuild(
          output: output, lesson: lesson, source: command.source,
          missing: testsLabFiles ? try LessonFiles(of: lesson, in: context.checkout).missing : [],
          columns: context.terminal.reportColumns, mark: mark(for: []),
          ownTests: try OwnTestFiles(of: lesson, in: context.checkout).paths))
    }
    // The student may edit files while the tests run, so take the checksum of the files that were built.
    let files = try context.checkout.checksum(of: lesson)
    let runner = try SuiteRunner(findingOwnTestsIn: build, terminal: context.terminal)
    // This throws if `--only` matches none of the student's tests either.
    _ = try selection.allTests(in: runner)
    var report = try test(with: runner, files: files, first: first, preview: preview)
    if command.runsOwnTests { report.ownTestErrors = ownTestErrors }
    try report.diagnose(for: command, with: runner, in: context.checkout)
    if command.format == .text, !command.isVerbose { try report.addFirstRun(with: runner, in: context.checkout) }
    return .graded(report)
  }

  /// Runs the tests and records their results.
  private func test(
    with runner: SuiteRunner, files: UInt32, first: String? = nil, preview: ((TestResult) -> Void)? = nil
  ) throws -> Report {
    let outcome = try selection.hasOnlyStudentTests ? .init() : runTests(with: runner, first: first, preview: preview)
    if !selection.hasOnlyStudentTests { try requireResults(outcome) }
    try suite.requireMatch(outcome.results, expecting: outcome.stopReason == nil ? tests : [], of: lesson)
    var grade = Grade(
      lesson: lesson, source: command.source, own: runner.build.own.filter(lesson.stack.contains),
      results: outcome.results.filter(isReported), openHoles: try openHoles())
    grade.mark = mark(for: outcome.results)
    try recorder.record(grade, checksum: files)
    if command.runsOwnTests { grade.ownResults = try runner.runOwnTests(runRequest(only: command.only)) }
    if grade.allResults.isEmpty { throw CommandError.failed("all of the selected tests are disabled") }
    return Report(
      grade: grade,
      areHintsWithheld: settings.withholdHints, only: command.only, seedOptions: command.seedOptions,
      skippedCount: outcome.stopReason == nil ? 0 : tests.count - outcome.results.count,
      stoppedEarly: outcome.stopReason != nil,
      next: outcome.unexplainedFailure == nil ? try nextSteps(after: grade)?.text : nil,
      unexplainedFailure: outcome.unexplainedFailure,
      terminal: context.terminal)
  }

  /// A test that the rubric withdraws is reported only if `--only` selects it.
  private func isReported(_ result: TestResult) -> Bool {
    command.only != nil || !settings.rubric.withdraws(result.test, inLab: lesson.number)
  }

  private func runRequest(only: String?) -> SuiteRunner.RunRequest {
    var runRequest = SuiteRunner.RunRequest(only: only, seeds: command.seeds, seedBase: command.seedBase)
    runRequest.maxHangs = Self.maxHangs
    runRequest.options.points = suite.points
    return runRequest
  }

  private func runTests(
    with runner: SuiteRunner, first: String?, preview: ((TestResult) -> Void)?
  ) throws -> SuiteRunner.Outcome {
    var runRequest = runRequest(only: command.only)
    let showsEarlyResults = command.format == .text && (preview != nil || context.terminal.showsProgress)
    let early = tests.filter { showsEarlyResults && ($0 == first || suite.traits[$0]?.isForgeable == true) }
    var outcome = try runner.runInParallel(runRequest, of: tests.count, startingWith: early) { results in
      let failure = lesson.inOrder(results.filter { $0.kind == .direct && isReported($0) }).reportedFailure
      guard let preview else { return failure.map { "FAIL \($0.test); " } ?? "" }
      context.terminal.endProgress()
      (failure ?? results.first { $0.test == first }).map(preview)
      return ""
    }
    guard outcome.stopReason != nil, command.only == nil else { return outcome }
    // The grader counts the hangs of its two groups of tests separately. The marks agree only if the same tests run.
    // Its groups are the forgeable tests, which share a process with the student's code, and all others.
    runRequest.options.timeLimit = 2
    for isForgeable in [false, true] {
      let group = tests.filter { suite.traits[$0]?.isForgeable == isForgeable }
      let finished = outcome.results.filter { group.contains($0.test) }
      runRequest.included = group.filter { !finished.map(\.test).contains($0) }
      runRequest.maxHangs = Self.maxHangs - finished.count { $0.termination?.kind == .timedOut }
      if runRequest.maxHangs > 0, runRequest.included != [] { outcome.results += try runner.run(runRequest).results }
    }
    return outcome
  }

  private func mark(for results: [TestResult]) -> Mark? {
    guard command.only == nil else { return nil }
    return Mark(of: suite.markedTests(with: results), inLab: lesson.number, by: settings.rubric)
  }

  private func openHoles() throws -> [OpenHole] {
    guard command.source.isOwn else { return [] }
    return try build.own.filter { testsLabFiles || $0 != lesson }.flatMap { lesson in
      let originals = (try? LessonFiles(of: lesson, in: context.checkout))?.originals ?? [:]
      return try context.checkout.openHoles(of: lesson, originals: originals)
    }
  }

  /// Throws if no test ran, which must not count as passing.
  private func requireResults(_ outcome: SuiteRunner.Outcome) throws {
    guard outcome.results.isEmpty else { return }
    let reason =
      outcome.unexplainedFailure.map { "exited before its first test. Its last output was:\n\($0)" } ?? "ran no tests"
    throw CommandError.environment("the test process for lesson \(lesson.number) \(reason)")
  }

  /// The next steps for the student; nil if the reference solution was tested.
  private func nextSteps(after grade: Grade) throws -> NextSteps? {
    guard command.source.isOwn else { return nil }
    return NextSteps(
      lesson: lesson, checkout: context.checkout, source: command.source,
      isFullSuite: command.only == nil && !command.isSingleSeed,
      usesCustomSeeds: command.seeds != nil || command.seedBase != nil, openHoles: grade.openHoles,
      unfinished: try LessonStatus(of: lesson, in: context.checkout).next)
  }
}
