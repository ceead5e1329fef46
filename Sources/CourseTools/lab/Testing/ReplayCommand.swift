import Console
import Course
import Foundation

/// `lab replay`: repeats one run of a test and prints every event.
struct ReplayCommand: Command {
  static let name = "replay"
  static let example = "replay 1 TEST …"
  static let purpose = "repeat one run of a test and print every event"

  let lesson: Lesson
  let test: String
  var run: Run?
  /// Whether to repeat the run with the reference solution too, and show both on the web page.
  var comparesWithReference = false
  /// Whether to open the run in the interactive player instead of printing it.
  var opensPlayer = false
  /// Whether to show a failing randomized run as it happened, instead of shrinking it.
  var isOriginal = false
  /// Selects the lines of the text output.
  var filter = TraceFilter()
  var source = CodeSource.labs
  var format = OutputFormat.text

  /// A comparison needs the same seed for both solutions, and programs that read the JSON expect the seed's run.
  private var shrinks: Bool { !isOriginal && !comparesWithReference && format == .text }

  func run(in context: Context) throws -> Bool {
    try context.require(lesson, from: source)
    try requireOneTest(among: selection(from: source, in: context.checkout).courseTests)
    guard let simulated = try simulate(run ?? lastFailure(in: context.checkout), from: source, in: context) else {
      return false
    }
    if opensPlayer { return try open(simulated.replay, in: context) }
    if comparesWithReference {
      try context.require(lesson, from: .reference)
      guard let solution = try simulate(simulated.replay.run, from: .reference, in: context) else { return false }
      try simulated.page?.write(alongside: solution.page, in: context.checkout)
    } else {
      try simulated.page?.write(in: context.checkout)
    }
    let replay = simulated.replay
    var lines = filter == TraceFilter() ? replay.rows(on: context.terminal) : filter.lines(of: replay.trace)
    let lastOutput = replay.printed.dropFirst(replay.trace.count(where: TraceFile.isOutput))
    if !lastOutput.isEmpty { lines += ["", "Your code printed:"] + lastOutput.map { "  \($0)" } }
    if let shrinking = replay.shrinking {
      let message =
        "This run was shrunk from \(shrinking.from) events to \(shrinking.to), so its timers may expire early or late,"
        + " and the messages that it does not deliver are lost. Add --original to replay all events."
      lines += ["", message.wrapped(to: context.terminal.reportColumns)]
    }
    lines += ["", replay.verdict.reflowed(to: context.terminal.reportColumns)]
    lines += [replay.check.map { "Check: \($0)" }, simulated.page?.browserHint].compactMap(\.self)
    try context.show(format, text: lines.joined(separator: "\n"), document: replay.document)
    return simulated.replay.passed
  }

  /// Builds the given source and simulates a run. If the build fails, prints the errors and returns nil.
  private func simulate(
    _ run: Run?, from source: CodeSource, in context: Context
  ) throws -> (replay: Replay, page: RunPage?)? {
    var build = try SuiteBuild(of: context.checkout, lesson: lesson, source: source)
    let selection = try selection(from: source, in: context.checkout)
    return try FolderLock.withLock(build.scratch, on: context.terminal) {
      context.announce(build)
      let ownTestsAreOptional = !selection.hasOnlyStudentTests
      if let output = try build.build(ownTestsAreOptional: ownTestsAreOptional, on: context.terminal).errors {
        let outcome = TestRun.Outcome.broken(
          BrokenBuild(
            output: output, lesson: lesson, source: source, columns: context.terminal.reportColumns,
            ownTests: try OwnTestFiles(of: lesson, in: context.checkout).paths))
        try context.show(format, text: outcome.text, document: outcome.document)
        return nil
      }
      let runner = try SuiteRunner(findingOwnTestsIn: build, terminal: context.terminal)
      try requireOneTest(among: selection.allTests(in: runner))
      var simulated = try simulateShortest(run, with: runner)
      try simulated.page?.addCode(from: runner, in: context.checkout)
      return simulated
    }
  }

  private func simulateShortest(_ run: Run?, with runner: SuiteRunner) throws -> (replay: Replay, page: RunPage?) {
    let original = try simulate(run ?? chooseRun(with: runner), with: runner, shrinks: false)
    // The trap may have come during a search for harm, whose runs only a post-mortem traces.
    if original.replay.hasTrapped {
      return try simulate(original.replay.run, with: runner, shrinks: false, isPostMortem: true)
    }
    guard shrinks, original.replay.canShrink else { return original }
    // A shorter run may make the code trap, which must not hide the failure that the user asked for.
    let shrunk = try simulate(original.replay.run, with: runner, shrinks: true)
    return shrunk.replay.shrinking == nil ? original : shrunk
  }

  /// Returns the test's failing run, or else its last one. Tracing all runs to find it would take ten times as long.
  private func chooseRun(with runner: SuiteRunner) throws -> Run? {
    guard let result = try runner.runProcess(SuiteRunner.RunRequest(only: test)).results.first else { return nil }
    guard result.termination == nil, let failure = result.shownFailure else { return result.lastRun }
    return failure.run
  }

  private func simulate(_ run: Run?, with runner: SuiteRunner, shrinks: Bool, isPostMortem: Bool = false) throws -> (
    replay: Replay, page: RunPage?
  ) {
    var trace = try runner.emptyTrace()
    var runRequest = SuiteRunner.RunRequest(only: test, run: run, trace: trace)
    runRequest.options.shrinks = shrinks
    runRequest.options.isPostMortem = isPostMortem
    runRequest.options.recordsCounters = !comparesWithReference && !opensPlayer
    let process = try runner.runProcess(runRequest)
    runner.terminal.endProgress()
    guard var result = process.results.first else {
      throw CommandError.environment(
        "the test process exited before its first test. Its last output was:\n\(process.outputTail)")
    }
    try requireSimulatedRun(result, wanted: run)
    // Other runs may have followed the failing one, so use the numbered trace that the suite keeps for each failure.
    if result.termination == nil, let failure = result.shownFailure,
      let number = result.failures.firstIndex(of: failure)
    {
      trace = try failure.run == nil ? runner.emptyTrace() : trace.appendingPathExtension("\(number)")
      result.lastRun = failure.run
    }
    let title = RunPage.title(for: result, in: lesson)
    let lines = try TraceFile.lines(of: trace)
    return (
      Replay(
        lesson: lesson, result: result, trace: lines, events: TraceFile.events(during: trace),
        printed: TraceFile.printed(during: trace)),
      RunPage(title: title, recordedIn: trace.appendingPathExtension("jsonl"))
    )
  }

  /// Opens the run in the terminal player, where the user can pause after any event and take control.
  private func open(_ replay: Replay, in context: Context) throws -> Bool {
    guard let run = replay.run else {
      throw CommandError.usage("\(test) does not use the simulator, so it has no run to open with --play")
    }
    let build = try SuiteBuild(of: context.checkout, lesson: lesson, source: source)
    let runner = try SuiteRunner(findingOwnTestsIn: build, terminal: context.terminal)
    var runRequest = SuiteRunner.RunRequest(only: test, run: run)
    runRequest.options.shrinks = replay.shrinking != nil
    try runner.play(runRequest, isFailing: replay.breaksRule, verdict: replay.verdict)
    return replay.passed
  }

  private func selection(from source: CodeSource, in checkout: Checkout) throws -> TestSelection {
    try TestSelection(test, of: lesson, in: checkout.form(of: lesson, from: source), checkout)
  }

  private func requireOneTest(among tests: [String]) throws {
    guard !tests.contains(test), let first = tests.first else { return }
    throw CommandError.usage("\(test) is a test suite; name a single test, such as \(first)")
  }

  /// The test's most recent failing run.
  private func lastFailure(in checkout: Checkout) -> Run? {
    (try? checkout.progress)?.tests(of: lesson).first { $0.test == test }?.run
  }

  /// Throws if nothing was simulated, which would otherwise look like a passing run.
  private func requireSimulatedRun(_ result: TestResult, wanted run: Run?) throws {
    guard result.lastRun == nil, result.passed else { return }
    if let run {
      throw CommandError.usage("\(test) has no run with \(counted(run.servers, "server")) and seed \(run.seed)")
    }
    throw CommandError.usage("\(test) does not use the simulator, so it has no run to replay")
  }
}

extension ReplayCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(
      rawArguments, of: Self.name, flags: ["--reference", "--mine", "--latest", "--compare", "--play", "--original"],
      values: ["--servers", "--seed"] + TraceFilter.options + ["--format"])
    lesson = try arguments.lesson(for: Self.name)
    guard arguments.operands.count > 1 else {
      throw CommandError.usage(
        "replay needs the name of a test; `swift run lab test \(lesson.number) --verbose` lists them")
    }
    test = arguments.operands[1]
    try arguments.rejectOperands(after: 2)
    let servers: Int? = try arguments.number("--servers", atLeast: 1)
    let seed: UInt64? = try arguments.number("--seed", atLeast: 0)
    switch (servers, seed) {
    case (nil, nil): run = nil
    case (let servers?, let seed?): run = Run(servers: servers, seed: seed)
    default:
      throw CommandError.usage("--servers and --seed must be used together; omit both to replay the last failure")
    }
    filter = try TraceFilter(arguments)
    source = try arguments.source()
    comparesWithReference = arguments.has("--compare")
    guard !comparesWithReference || source.isOwn else {
      throw CommandError.usage(
        "--compare already includes the reference solution, so it cannot be combined with --reference")
    }
    isOriginal = arguments.has("--original")
    format = try arguments.format()
    opensPlayer = arguments.has("--play")
    guard !opensPlayer || !comparesWithReference && format == .text else {
      throw CommandError.usage("--play is interactive, so it cannot be combined with --compare or --format json")
    }
  }

  static let help = """
    swift run lab replay N TEST [--servers K --seed S] [--from MS] [--to MS] [--server NAME] [--kind WORD]
                         [--mine | --reference] [--compare | --play] [--latest] [--original] [--format text|json]

    Repeats one run of a test and prints every event. Without --servers and --seed, it replays the test's most recent
    failure. It also writes a web page that shows each server's state after every event, and the lines of your code
    that the event executed.

    A run that does harm, or a randomized one that violates an invariant, is first shrunk to the events that the
    violation needs. The violation is marked with !, and the step that led to the harm with >.

    With any of the four filters, the output is a chart that also has sent messages, armed timers and disk writes.
    `--from 0` shows all of it.

      --servers K      replay the run with K servers
      --seed S         replay the run with seed S
      --from, --to     show only events in this time range, in milliseconds
      --server S2      show only events that involve S2
      --kind WORD      show only lines that contain WORD, such as RequestVote, timer or crash
      --mine           use your own code for the earlier lessons too
      --reference      replay with the reference solution in Sources/
      --latest         replay with your latest open-form Raft server
      --compare        also run the reference solution; the web page shows where the two original runs first differ
      --play           open the run in the interactive player. After any event, you can crash a server, cut
                       links, pause the leader or propose a command, and then rewind to try something else
      --original       do not shrink the run
      --format json    print the result as JSON; the run is not shrunk

    Examples:
      swift run lab replay 1 FirstLeader/isElected
      swift run lab replay 1 FirstLeader/isElected --servers 3 --seed 7
      swift run lab replay 2 LongRuns/faults --from 1200 --server S2
      swift run lab replay 2 LongRuns/faults --play
      swift run lab replay 3 LongRuns/crashes --mine --format json
    """
}
