import Console
import Course

/// Builds a lesson, runs its tests, and records the student's progress.
struct TestRun {
  enum Outcome {
    case broken(BrokenBuild)
    case graded(Report)
  }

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
    let filesBefore = try context.checkout.checksum(of: lesson)
    var build = build
    let (errors, ownTestErrors) = try build.build(ownTestsAreOptional: !selection.isOnlyOwn, on: context.terminal)
    if let output = errors {
      try record { $0.recordBroken(lesson, files: filesBefore) }
      return .broken(
        BrokenBuild(
          output: output, lesson: lesson, source: command.source,
          missing: testsLabFiles ? try LessonFiles(of: lesson, in: context.checkout).missing : [],
          version: testsLabFiles ? labVersion : .current, columns: context.terminal.reportColumns,
          mark: mark(for: []), ownTests: try OwnTestFiles(of: lesson, in: context.checkout).paths))
    }
    // The student may edit files while the tests run, so take the checksum of the files that were built.
    let files = try context.checkout.checksum(of: lesson)
    let runner = try SuiteRunner(findingOwnTestsIn: build, terminal: context.terminal)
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
    let outcome = try selection.isOnlyOwn ? .init() : runTests(with: runner, first: first, preview: preview)
    if !selection.isOnlyOwn { try requireResults(outcome) }
    try suite.requireMatch(outcome.results, expecting: outcome.stopReason == nil ? tests : [], of: lesson)
    var grade = Grade(
      lesson: lesson, source: command.source, own: runner.build.own.filter(lesson.stack.contains),
      results: outcome.results.filter(isReported), openHoles: try openHoles())
    (grade.rubric, grade.mark) = (settings.rubric, mark(for: outcome.results))
    if !command.isSingleSeed, isAboutThisLesson(grade) {
      let suite = try context.checkout.suiteChecksum(of: lesson)
      try record {
        // Optional exercises are worth no points, and must not be suggested as the next step.
        let graded = grade.results.filter { $0.points > 0 || PointsTable.isSafetyTest($0.test) }
        $0.record(
          graded, of: lesson, from: command.source, isFullSuite: command.only == nil, files: files, suite: suite)
      }
    }
    if command.runsOwnTests { grade.ownResults = try runner.runOwnTests(runRequest(only: command.only)) }
    if grade.allResults.isEmpty { throw CommandError.failed("all of the selected tests are disabled") }
    return Report(
      grade: grade,
      hasHints: command.source.isOwn && context.checkout.form(of: lesson, from: command.source) == .guided,
      areHintsWithheld: settings.withholdHints, only: command.only, seedOptions: command.seedOptions,
      skippedCount: outcome.stopReason == nil ? 0 : tests.count - outcome.results.count,
      stoppedEarly: outcome.stopReason != nil,
      next: outcome.unexplainedFailure == nil ? try nextSteps(after: grade)?.text : nil,
      unexplainedFailure: outcome.unexplainedFailure,
      terminal: context.terminal)
  }

  /// A test that the rubric withdraws is reported only if `--only` selects it.
  private func isReported(_ result: TestResult) -> Bool {
    command.only != nil || settings.rubric?.withdraws(result.test, inLab: lesson.number) != true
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
    let isWatched = command.format == .text && (preview != nil || context.terminal.showsProgress)
    let early = tests.filter { isWatched && ($0 == first || suite.traits[$0]?.isForgeable == true) }
    var outcome = try runner.runInParallel(runRequest, of: tests.count, startingWith: early) { results in
      let failure = lesson.inOrder(results.filter { $0.kind == .direct && isReported($0) }).reportedFailure
      guard let preview else { return failure.map { "FAIL \($0.test); " } ?? "" }
      context.terminal.endProgress()
      (failure ?? results.first { $0.test == first }).map(preview)
      return ""
    }
    guard outcome.stopReason != nil, settings.rubric != nil, command.only == nil else { return outcome }
    // The grader counts the hangs of its two groups of tests separately. The marks agree only if the same tests run.
    runRequest.options.timeLimit = 2
    for isForgeable in [false, true] {
      let group = tests.filter { suite.traits[$0]?.isForgeable == isForgeable }
      let done = outcome.results.filter { group.contains($0.test) }
      runRequest.included = group.filter { !done.map(\.test).contains($0) }
      runRequest.maxHangs = Self.maxHangs - done.count { $0.death?.kind == .endless }
      if runRequest.maxHangs > 0, runRequest.included != [] { outcome.results += try runner.run(runRequest).results }
    }
    return outcome
  }

  private func mark(for results: [TestResult]) -> Mark? {
    guard let rubric = settings.rubric, command.only == nil else { return nil }
    return Mark(of: suite.markedTests(with: results), inLab: lesson.number, by: rubric)
  }

  private var labVersion: LabVersion {
    let files = (try? context.checkout.sources(in: lesson.labFolder)) ?? []
    return LabVersion(of: Dictionary(uniqueKeysWithValues: files), in: lesson)
  }

  private func openHoles() throws -> [OpenHole] {
    guard command.source.isOwn else { return [] }
    return try build.own.filter { testsLabFiles || $0 != lesson }.flatMap { lesson in
      let originals = (try? LessonFiles(of: lesson, in: context.checkout))?.originals ?? [:]
      return try context.checkout.openHoles(of: lesson, originals: originals)
    }
  }

  /// Whether the result reflects the work on this lesson. Almost every test fails if an earlier lesson has open holes.
  private func isAboutThisLesson(_ grade: Grade) -> Bool {
    command.source != .ownStack || grade.openHoles.allSatisfy { $0.number.hasPrefix("\(lesson.number).") }
  }

  /// Throws if no test ran, which must not count as passing.
  private func requireResults(_ outcome: SuiteRunner.Outcome) throws {
    guard outcome.results.isEmpty else { return }
    let reason =
      outcome.unexplainedFailure.map { "exited before its first test. Its last output was:\n\($0)" } ?? "ran no tests"
    throw CommandError.environment("the test process for lesson \(lesson.number) \(reason)")
  }

  /// Updates the progress file, if the course's tests ran on the lab's own files.
  private func record(_ change: (inout Progress) -> Void) throws {
    if testsLabFiles, !selection.isOnlyOwn { try context.updateProgress(change) }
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

extension TestRun.Outcome {
  /// Whether all tests passed.
  var isSuccess: Bool {
    switch self {
    case .broken: false
    case .graded(let report): report.isSuccess
    }
  }

  /// The text output with all results.
  var text: String {
    switch self {
    case .broken(let build): build.text
    case .graded(let report): report.text
    }
  }

  /// The short text output. It fits into `height` rows of the terminal, if that is given.
  func summary(fitting height: Int? = nil, on terminal: Terminal) -> String {
    switch self {
    case .broken(let build): return height.map { build.text(fitting: $0, on: terminal) } ?? build.text
    case .graded(var report):
      report.terminal = terminal
      return report.summary(fitting: height ?? Report.defaultHeight)
    }
  }

  /// The JSON output.
  var document: GradeDocument {
    switch self {
    case .broken(let broken):
      var grade = Grade(lesson: broken.lesson, source: broken.source, results: [])
      grade.mark = broken.mark
      return GradeDocument(grade, compiler: broken.output.summary)
    case .graded(let report): return GradeDocument(report.grade, ownTestErrors: report.ownTestErrors?.summary)
    }
  }
}

extension Context {
  /// Prints what is being built, because the build may take a while.
  func announce(_ build: SuiteBuild) {
    terminal.printStatus(
      "Building lesson \(build.lesson.number): \(build.source.description(for: build.lesson, own: build.own)) …")
  }
}
