import Console
import Course
import Foundation

/// `lab watch`: tests a lesson at startup and after every save, until the user interrupts it.
struct WatchCommand: Command {
  static let name = "watch"
  static let example = "watch 1"
  static let purpose = "rerun lesson 1's tests whenever you save a file"

  /// The test command to run after every save.
  let test: TestCommand
  /// The command that regenerates the interactive page, if `--play` was given.
  var playCommand: PlayCommand?

  /// The polling interval in microseconds. If a "save all" takes longer, the build detects that and starts again.
  private static let interval: UInt32 = 40_000

  func run(in context: Context) throws -> Bool {
    let testRun = try TestRun(test, in: context)
    let checkout = context.checkout
    let lessons = checkout.ownLessons(for: test.lesson, test.source)
    var watcher = FolderWatcher(
      takeSnapshot: { Platform.withAutoreleasePool { checkout.labState(of: lessons, andTestsOf: test.lesson) } },
      wait: { usleep(Self.interval) == 0 })
    var changes: [String]? = []
    var isSuccess = false
    var reported: String?
    while let changed = changes {
      let outcome = try runTests(testRun, first: reported, after: changed, on: context.terminal)
      if case .graded(let report) = outcome, test.format == .text { reported = report.grade.reportedTest?.test }
      isSuccess = outcome?.isSuccess ?? false
      try reportingErrors(on: context.terminal) {
        guard try playCommand?.run(in: context) == true else { return }
        // The page's build has scrolled the result away.
        if let outcome, fillsScreen(context.terminal) { try show(outcome, after: changed, on: context.terminal) }
        context.terminal.printStatus("Reload the page to continue the same run with your new code.")
      }
      context.terminal.printStatus("\nWaiting for the next save. Press Ctrl-C to stop.")
      changes = watcher.nextChanges()
    }
    return isSuccess
  }

  private func runTests(_ testRun: TestRun, first: String?, after changed: [String], on terminal: Terminal) throws
    -> TestRun.Outcome?
  {
    terminal.clear()
    if !changed.isEmpty { terminal.printStatus("\(listed(changed.map(fileName))) changed") }
    let outcome = try reportingErrors(on: terminal) {
      try testRun.run(first: first) { terminal.printStatus(Self.preview(of: $0, on: terminal.resized)) }
    }
    if let outcome { try show(outcome, after: changed, on: terminal) }
    return outcome
  }

  /// Describes a result that is shown while the other tests run.
  static func preview(of result: TestResult, on terminal: Terminal) -> String {
    let lines = ["\(result.test): \(result.shownTitle)", result.summary].filter { !$0.isEmpty }
      .map { $0.wrapped(to: terminal.reportColumns, after: "      ") }
    return
      "\n\(result.verdict.label(on: terminal))  \(lines.joined(separator: "\n").trimmed)\n\nRunning the other tests …"
  }

  /// Runs an action and prints its error instead of throwing it, because the next save may fix the problem.
  @discardableResult
  private func reportingErrors<Result>(on terminal: Terminal, _ action: () throws -> Result) throws -> Result? {
    do {
      return try Platform.withAutoreleasePool(action)
    } catch let error as CommandError {
      terminal.printStatus("lab: \(error.message)")
      return nil
    }
  }

  private func show(_ outcome: TestRun.Outcome, after changed: [String], on terminal: Terminal) throws {
    guard test.format == .text else {
      return try terminal.printLine(Document(changed: changed, grade: outcome.document).jsonLine())
    }
    guard fillsScreen(terminal), let rows = terminal.resized.rows else {
      try terminal.printLine("\n\(outcome.summary(on: terminal))")
      return try test.printEditorProblems(of: outcome, on: terminal)
    }
    terminal.clear()
    // Leave room for the notes below the result, and for the cursor.
    try terminal.printLine(outcome.summary(fitting: max(2, rows - (playCommand == nil ? 3 : 4)), on: terminal.resized))
  }

  /// Whether each result replaces the contents of the screen. An editor needs all lines, including the earlier notes.
  private func fillsScreen(_ terminal: Terminal) -> Bool {
    terminal.rows != nil && terminal.showsProgress && test.format == .text && !test.printsEditorProblems
  }

  private func fileName(of path: String) -> String { path.split(separator: "/").last.map(String.init) ?? path }

  /// The JSON output for one test run.
  private struct Document: Encodable {
    /// The files that were saved; empty for the first run.
    let changed: [String]
    let grade: GradeDocument
  }
}

extension WatchCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(
      rawArguments, of: Self.name, flags: TestCommand.flags + ["--play"], values: TestCommand.values)
    test = try TestCommand(arguments, of: Self.name)
    playCommand = arguments.has("--play") ? PlayCommand(lesson: test.lesson, source: test.source) : nil
  }

  static let help = """
    swift run lab watch N [--mine] [--only TEST] [--seeds K] [--seed-base S] [--seed S] [--release]
                          [--play] [--problems] [--format text|json]

    Builds and tests lesson N, and repeats this whenever you save a file of its lab or its tests. After each run, it
    shows your score and the next thing to fix, shortened to fit the terminal. After the next save, the first
    failed component test, or else that test's new result, appears while the others run. Press Ctrl-C to stop.

      --mine           use and watch your own code for the earlier lessons too
      --only TEST      run one test (FirstLeader/isElected) or one suite (FirstLeader)
      --seeds K        run each randomized test with K seeds
      --seed-base S    start at seed S
      --seed S         run each randomized test with seed S only; the result is not recorded as progress
      --release        build with optimizations (slower to build, faster to run)
      --play           also regenerate the web page of `lab play`
      --problems       also print open holes and failed tests as compiler diagnostics, for editors
      --format json    print one line of JSON per run

    Examples:
      swift run lab watch 1
      swift run lab watch 1 --only Rules
      swift run lab watch 3 --mine
    """
}
