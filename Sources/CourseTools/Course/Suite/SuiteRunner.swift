import Console
import Foundation

/// Runs a lesson's tests in child processes. When a test crashes, exits or hangs, the remaining tests run in a new
/// process.
package struct SuiteRunner: Sendable {
  /// The tests and seeds to run.
  package struct RunRequest: Sendable {
    /// A test or a suite; nil for all.
    package var only: String?
    /// The runner adds the options that follow from the build, the terminal and the sandbox.
    package var options = SuiteOptions()
    /// The number of tests that may hang or exceed a resource limit before the remaining tests are skipped.
    package var maxHangs = Int.max
    /// The time limit for all tests together, as measured by an `ActivityClock`.
    package var timeBudget: Duration?
    /// The tests to run; nil for all that `only` selects.
    package var included: [String]?
    /// The file in the build's scratch folder that receives the output of the tests.
    package var outputFile = "tests.txt"
    /// The file that receives their events.
    var eventFile = "ledger.jsonl"
    /// The tests to skip.
    package var skipped: [String] = []
    /// Returns whether a failing test is sufficient, so that the remaining tests can be skipped.
    package var shouldStop: (@Sendable (TestResult) -> Bool)?

    package init(
      only: String? = nil, seeds: Int? = nil, seedBase: UInt64? = nil, run: Run? = nil, trace: URL? = nil,
      shouldStop: (@Sendable (TestResult) -> Bool)? = nil
    ) {
      self.only = only
      self.shouldStop = shouldStop
      options.seeds = seeds
      options.seedBase = seedBase
      options.onlyRun = run
      options.trace = trace?.path
      // A run takes less than a second.
      options.timeLimit = 5
    }

    /// Whether any of the results is a sufficient failure.
    package func isSettled(with results: [TestResult]) -> Bool {
      results.contains { result in !result.passed && shouldStop?(result) == true }
    }
  }

  /// The results of all processes together.
  package struct Outcome: Sendable {
    package var results: [TestResult] = []
    /// The last output of a process that failed without reporting a failing test.
    package var unexplainedFailure: String?
    /// The reason why some tests did not run, if any.
    package var stopReason: StopReason?

    package enum StopReason: Equatable, Sendable {
      /// The time for all tests ran out.
      case time
      /// This many tests hung.
      case hangs(Int)
    }

    package init(results: [TestResult] = [], unexplainedFailure: String? = nil, stopReason: StopReason? = nil) {
      self.results = results
      self.unexplainedFailure = unexplainedFailure
      self.stopReason = stopReason
    }
  }

  package let build: SuiteBuild
  package let terminal: Terminal
  /// The executable of the tests; nil unless it is standalone.
  let program: URL?
  /// The tests that the student has added. One of them runs only if a request names it.
  package internal(set) var ownTests: [String] = []
  /// Creates the sandbox for one test process, if the code under test is untrusted.
  private let makeSandbox: (@Sendable () throws -> any TestSandbox)?

  package init(
    build: SuiteBuild, terminal: Terminal, program: URL? = nil,
    makeSandbox: (@Sendable () throws -> any TestSandbox)? = nil
  ) {
    self.build = build
    self.terminal = terminal
    self.program = program ?? build.testProgram
    self.makeSandbox = makeSandbox
  }

  /// Runs the chosen tests until each has a verdict.
  ///
  /// - Parameter total: how many tests there are, if that is known.
  package func run(_ request: RunRequest, of total: Int? = nil) throws -> Outcome {
    defer { terminal.endProgress() }
    var request = request
    var outcome = Outcome()
    while true {
      let process = try runRetryingIfKilled(request, skipping: request.skipped + outcome.results.map(\.test), of: total)
      request.timeBudget? -= process.elapsed
      let added = process.results.filter { new in !outcome.results.contains { $0.test == new.test } }
      outcome.results += added
      if request.isSettled(with: added) { return outcome }
      // If one test hangs, many others probably will, so shorten the time limit.
      if added.contains(where: { $0.termination?.kind == .timedOut }) {
        request.options.timeLimit = max(2, request.options.timeLimit / 4)
      }
      let remaining = total.map { $0 - request.skipped.count - outcome.results.count } ?? 0
      if process.killReason == .deadline { outcome.stopReason = .time }
      let hangs = outcome.results.count { $0.termination?.kind == .timedOut || $0.termination?.kind == .resourceLimit }
      if outcome.stopReason == nil, hangs >= request.maxHangs { outcome.stopReason = .hangs(hangs) }
      // A process may also exit between two tests, and leave the remaining ones unrun.
      if (process.terminatedEarly || remaining > 0) && !added.isEmpty && outcome.stopReason == nil { continue }
      if process.exitStatus != .exited(0) && outcome.results.allSatisfy(\.passed) {
        outcome.unexplainedFailure = process.outputTail
      }
      return outcome
    }
  }

  /// Runs one process, and repeats it if it was killed from outside. Tests are deterministic, so a failure of the code
  /// under test recurs.
  ///
  /// - Throws: a `MachineFailure`, if the tests of a submission remain stalled or are killed again.
  private func runRetryingIfKilled(_ request: RunRequest, skipping done: [String], of total: Int?) throws
    -> TestProcessResult
  {
    var process = try runProcess(request, skipping: done, of: total)
    if process.wasKilled { process = try runProcess(request, skipping: done, of: total) }
    if process.killReason == .stalled { throw MachineFailure.stall }
    if process.wasKilled, process.isSupervised { throw MachineFailure.killed }
    return process
  }

  /// Runs the chosen tests in one process.
  package func runProcess(
    _ request: RunRequest, skipping done: [String] = [], of total: Int? = nil
  ) throws -> TestProcessResult {
    let sandbox = try makeSandbox?()
    let process = Result { try runProcess(request, skipping: done, of: total, in: sandbox) }
    try sandbox?.remove()
    return try process.get()
  }

  private func runProcess(
    _ request: RunRequest, skipping done: [String], of total: Int?, in sandbox: (any TestSandbox)?
  ) throws -> TestProcessResult {
    let eventStream = try EventStreamFile(at: (sandbox?.folder ?? build.scratch).appending(path: request.eventFile))
    defer { eventStream.close() }
    let output = sandbox?.output ?? build.scratch.appending(path: request.outputFile)
    var options = try options(request, in: sandbox)
    options.ledger = eventStream.url.path
    let records =
      options.isOwnTest == true ? try EventStreamFile(at: build.scratch.appending(path: "testing.jsonl")) : nil
    defer { records?.close() }
    let arguments =
      filterArguments(request, skipping: done) + (records.map { TestingRecords.arguments(writingTo: $0.url) } ?? [])
    let child = try child(running: arguments, with: options, output: output, in: sandbox)
    var monitor = monitor(
      request, options, eventStream, TestProcessMonitor.ProgressCounter(done: done.count, of: total), in: sandbox)
    defer { if sandbox != nil { monitor.killOrphans() } }
    let exitStatus = try child.run(
      while: { monitor.shouldContinue($0) }, terminatingWith: { sandbox?.terminate($0) ?? ProcessTree.terminate($0) })
    let text = EventStreamText(eventStream.text, check: monitor.check)
    let printed = Self.tail(of: output)
    var events = try text.events()
    if let records, let test = request.only {
      events = try TestingRecords(records.text, of: build.package.root).events(
        of: test, around: events, output: printed)
    }
    return TestProcessResult(
      events: events, exitStatus: exitStatus, output: printed, killReason: monitor.killReason,
      isForged: text.isForged, isSupervised: sandbox != nil, elapsed: monitor.clock.elapsed)
  }

  /// Opens one of a test's runs in the interactive player: a failing run if `isFailing` is set, and otherwise any run.
  package func open(_ request: RunRequest, isFailing: Bool) throws -> ChildProcess.ExitStatus {
    var options = try options(request, in: nil)
    options.player = isFailing ? .failing : .any
    return try build.launcher()
      .child(
        running: filterArguments(request, skipping: []), environment: environment(with: options),
        output: .terminalWithoutStderr
      ).run()
  }

  private func monitor(
    _ request: RunRequest, _ options: SuiteOptions, _ eventStream: EventStreamFile,
    _ count: TestProcessMonitor.ProgressCounter,
    in sandbox: (any TestSandbox)?
  ) -> TestProcessMonitor {
    // A student's own test may not use the harness, and then this is its only time limit.
    let harnessMargin = sandbox == nil ? 60 : 15
    let timeout = options.timeLimit + (options.isOwnTest == true ? 10 : harnessMargin)
    var monitor = TestProcessMonitor(eventStream: eventStream, timeout: timeout, count: count, terminal: terminal)
    monitor.timeBudget = request.timeBudget
    monitor.shouldStop = request.shouldStop
    guard let sandbox else { return monitor }
    monitor.limits = sandbox.limits
    monitor.folder = sandbox.folder
    monitor.maxStall = MachineFailure.maxStall
    monitor.check = { (try? SuiteEvent(line: $0)) != nil }
    return monitor
  }

  /// The end of the tests' output, which may not be valid UTF-8.
  private static func tail(of file: URL) -> String {
    guard let file = try? FileHandle(forReadingFrom: file), let size = try? file.seekToEnd() else { return "" }
    defer { try? file.close() }
    try? file.seek(toOffset: size - min(size, 256 << 10))
    return String(decoding: (try? file.readToEnd()) ?? Data(), as: UTF8.self)
  }

  private func child(
    running tests: [String], with options: SuiteOptions, output: URL, in sandbox: (any TestSandbox)?
  ) throws -> ChildProcess {
    let environment = try environment(with: options)
    if let sandbox { return try sandbox.child(running: tests, with: build.launcher(of: program), environment) }
    if let launcher = try? build.launcher(of: program) {
      return launcher.child(running: tests, environment: environment, output: .file(output))
    }
    return ChildProcess(
      program: build.toolchain.swift, arguments: ["test", "--skip-build"] + tests + build.options,
      environment: environment, output: .file(output))
  }

  /// The filter options that select the tests. Both `swift test` and the test executable accept them.
  private func filterArguments(_ request: RunRequest, skipping done: [String]) -> [String] {
    let module = build.testTarget
    let done = done + ownTests.filter { $0 != request.only }
    let filter =
      request.included.map { TestPattern.exactly($0, in: module) }
      ?? request.only.map { TestPattern.named($0, in: module) } ?? TestPattern.all(in: module)
    return ["--no-parallel", "--filter", filter]
      + (done.isEmpty ? [] : ["--skip", TestPattern.exactly(done, in: module)])
  }

  private func options(_ request: RunRequest, in sandbox: (any TestSandbox)?) throws -> SuiteOptions {
    var options = request.options
    options.runsExercises = request.only != nil
    options.isOwnTest = request.only.map(ownTests.contains)
    options.pages = (sandbox?.folder ?? build.scratch).appending(path: "pages").path
    options.columns = terminal.reportColumns
    options.mine = build.own.map(\.number)
    // A copy of the package does not tell which code the reader of a report has.
    if !build.isCopy {
      options.sourceOption = build.source.option
      options.hasSolution = build.canBeCompared
    }
    options.isReference = build.isReference
    options.counterMap = build.counterProfile?.path
    if let sandbox {
      options.memoryLimit = sandbox.limits.mebibytes
      options.serverCommand = try sandbox.serverCommand()
      return options
    }
    // The user's time limit does not apply to submissions.
    do {
      options.timeLimit = try SuiteOptions.timeLimit(in: build.environment) ?? options.timeLimit
    } catch {
      throw CommandError.usage(error.description)
    }
    return options
  }

  private func environment(with options: SuiteOptions) throws -> [String: String] {
    var environment = build.environment
    // A backtrace takes seconds, so only a traced run prints one.
    environment["SWIFT_BACKTRACE"] = options.trace == nil ? "enable=no" : CallStack.settings
    environment[SuiteOptions.variable] = try options.encoded()
    return environment
  }
}
