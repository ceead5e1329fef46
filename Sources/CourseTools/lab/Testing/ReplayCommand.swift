import Console
import Course
import Foundation

/// `lab replay`: plays one run of one test again, and prints everything that happens in it.
struct ReplayCommand: Command {
  static let name = "replay"
  static let example = "replay 1 TEST …"
  static let purpose = "play one run of a test again, with every event"

  let lesson: Lesson
  let test: String
  var run: Run?
  /// Whether the solution plays the run, too, and the page shows both.
  var isCompared = false
  /// Whether a person plays with the run, instead of reading it.
  var isPlayed = false
  /// Which lines are shown to a person.
  var filter = TraceFilter()
  var source = CodeSource.labs
  var format = OutputFormat.text

  func run(in context: Context) throws -> Bool {
    try context.require(lesson, from: source)
    try requireOneTest(in: context.checkout)
    guard let played = try play(run ?? lastFailure(in: context.checkout), from: source, in: context) else {
      return false
    }
    if isPlayed { return try open(played.replay, in: context) }
    if isCompared {
      try context.require(lesson, from: .reference)
      guard let solution = try play(played.replay.run, from: .reference, in: context) else { return false }
      try played.page?.write(besides: solution.page, in: context.checkout)
    } else {
      try played.page?.write(in: context.checkout)
    }
    let replay = played.replay
    var lines = filter.lines(of: replay.trace)
    if !replay.printed.isEmpty { lines += ["", "Your code printed:"] + replay.printed.map { "  \($0)" } }
    lines += ["", replay.verdict.reflowed(to: context.terminal.reportColumns), played.page?.invitation].compactMap(
      \.self)
    try context.show(format, text: lines.joined(separator: "\n"), document: replay)
    return played.replay.passed
  }

  /// Plays a run with the servers of one source. Nil if they do not compile, which is said.
  private func play(
    _ run: Run?, from source: CodeSource, in context: Context
  ) throws -> (replay: Replay, page: RunPage?)? {
    let build = try SuiteBuild(of: context.checkout, lesson: lesson, source: source)
    return try FolderLock.hold(build.scratch, on: context.terminal) {
      context.announce(build)
      if let output = try build.build(on: context.terminal) {
        let outcome = TestRun.Outcome.broken(
          BrokenBuild(output: output, lesson: lesson, source: source, columns: context.terminal.reportColumns))
        try context.show(format, text: outcome.text, document: outcome.document)
        return nil
      }
      return try play(run, with: SuiteRunner(build: build, terminal: context.terminal))
    }
  }

  private func play(_ run: Run?, with runner: SuiteRunner) throws -> (replay: Replay, page: RunPage?) {
    var trace = try runner.emptyTrace()
    let round = try runner.play(SuiteRunner.Choice(only: test, run: run, trace: trace))
    runner.terminal.endProgress()
    guard var result = round.results.first else {
      throw CommandError.environment("the suite ended before its first test; its last output:\n\(round.lastWords)")
    }
    try refuseNoRun(result, wanted: run)
    // Other runs may have followed the one that failed. The suite keeps the trace of each failure, under its number.
    if result.death == nil, let failure = result.shownFailure, let number = result.failures.firstIndex(of: failure) {
      if run == nil, let failed = failure.run { return try play(failed, with: runner) }
      trace.appendPathExtension("\(number)")
      result.lastRun = failure.run
    }
    let title = "Lesson \(lesson.number), \(test): \(result.title)"
    return (
      Replay(lesson: lesson, result: result, trace: try Trace.lines(of: trace), printed: Trace.printed(during: trace)),
      RunPage(title: title, recordedIn: trace.appendingPathExtension("jsonl"))
    )
  }

  /// Opens the run at the terminal, where a person can stop it after any event, and take over.
  private func open(_ replay: Replay, in context: Context) throws -> Bool {
    guard let run = replay.run else {
      throw CommandError.usage("\(test) plays no simulated run, so there is nothing to play with")
    }
    let build = try SuiteBuild(of: context.checkout, lesson: lesson, source: source)
    let runner = SuiteRunner(build: build, terminal: context.terminal)
    var modes = termios()
    let isTerminal = tcgetattr(STDOUT_FILENO, &modes) == 0
    let ending = try runner.open(SuiteRunner.Choice(only: test, run: run), isFailing: replay.breaksRule)
    if ending != .exited(0) {
      if isTerminal {
        // The player had no time to give back the keyboard, the cursor and the screen.
        tcsetattr(STDOUT_FILENO, TCSAFLUSH, &modes)
        try context.terminal.write("\u{1B}[?25h\u{1B}[?1047l")
      }
      try context.terminal.say("\n\nThe code under test trapped, or did not come to an end. \(replay.verdict)")
    }
    return replay.passed
  }

  private func requireOneTest(in checkout: Checkout) throws {
    let tests = try checkout.tests(of: lesson, in: checkout.form(of: lesson, from: source), chosenBy: test)
    guard !tests.contains(test), let first = tests.first else { return }
    throw CommandError.usage("\(test) is a group of tests; name one of them, as in \(first)")
  }

  /// The run of the test that failed last.
  private func lastFailure(in checkout: Checkout) -> Run? {
    (try? checkout.progress)?.tests(of: lesson).first { $0.test == test }?.run
  }

  /// A replay that played nothing must not look like a run that passed.
  private func refuseNoRun(_ result: TestResult, wanted run: Run?) throws {
    guard result.lastRun == nil, result.passed else { return }
    if let run {
      throw CommandError.usage("\(test) has no run of \(counted(run.servers, "server")) with seed \(run.seed)")
    }
    throw CommandError.usage("\(test) plays no simulated run, so there is nothing to replay")
  }
}

extension ReplayCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(
      words, of: Self.name, flags: ["--reference", "--mine", "--compare", "--play"],
      values: ["--servers", "--seed"] + TraceFilter.options + ["--format"])
    lesson = try arguments.lesson(for: Self.name)
    guard arguments.operands.count > 1 else {
      throw CommandError.usage("replay needs the name of a test; `swift run lab test \(lesson.number)` lists them")
    }
    test = arguments.operands[1]
    try arguments.refuseOperands(after: 2)
    let servers: Int? = try arguments.number("--servers", atLeast: 1)
    let seed: UInt64? = try arguments.number("--seed", atLeast: 0)
    switch (servers, seed) {
    case (nil, nil): run = nil
    case (let servers?, let seed?): run = Run(servers: servers, seed: seed)
    default:
      throw CommandError.usage("--servers and --seed name one run together; give both, or none for the last failure")
    }
    filter = try TraceFilter(arguments)
    source = try arguments.source()
    isCompared = arguments.has("--compare")
    guard !isCompared || source.isOwn else {
      throw CommandError.usage("--compare shows the solution beside your servers; leave --reference out")
    }
    format = try arguments.format()
    isPlayed = arguments.has("--play")
    guard !isPlayed || !isCompared && format == .text else {
      throw CommandError.usage("--play is for a person at a terminal; leave out --compare and --format")
    }
  }

  static let help = """
    swift run lab replay N TEST [--servers K --seed S] [--from MS] [--to MS] [--server NAME] [--kind WORD]
                         [--mine | --reference] [--compare | --play] [--format text|json]

    Plays one run of one test again, and prints every event. Without --servers and --seed it is the
    run that failed last. The run is also a page for a browser, with every server's state after every event.

      --servers K      the run with K servers
      --seed S         the run on this seed
      --from, --to     only what happens in these milliseconds of the run
      --server S2      only what happens at S2, or is sent to it
      --kind WORD      only lines with this word: RequestVote, timer, crash
      --mine           builds your own files of the earlier lessons, too, as `swift run lab test N --mine` does
      --reference      plays it with the solution in Sources/
      --compare        plays it with the solution, too: the page shows both, and where they differ first
      --play           opens the run in the demo's player. After any event you can take over: crash a server, cut
                       links, have the leader stand still, propose a command; and go back to try another way
      --format json    prints one JSON document

    Examples:
      swift run lab replay 1 FirstLeader/isElected
      swift run lab replay 1 FirstLeader/isElected --servers 3 --seed 7
      swift run lab replay 2 LongRuns/faults --from 1200 --server S2
      swift run lab replay 2 LongRuns/faults --play
      swift run lab replay 3 LongRuns/crashes --mine --format json
    """
}
