import Console
import Course

/// `lab test`: grades a lesson.
struct TestCommand: Command {
  static let name = "test"
  static let example = "test 1"
  static let purpose = "test your code for lesson 1"

  var lesson: Lesson
  /// Whether to test all lessons instead of `lesson`.
  var isAll = false
  var source = CodeSource.labs
  var only: String?
  var seeds: Int?
  var seedBase: UInt64?
  var release = false
  var format = OutputFormat.text
  /// Whether to print the result as compiler diagnostics too.
  var printsEditorProblems = false
  /// Whether to print the table of all results, and the failure in full.
  var isVerbose = false
  /// Whether the tests that the student has written run too.
  var runsOwnTests = true

  /// Whether only a single seed runs, in which case the result is not recorded as progress.
  var isSingleSeed: Bool { seeds == 1 }

  /// The options that select the seeds, each with a leading space.
  var seedOptions: String { (seeds.map { " --seeds \($0)" } ?? "") + (seedBase.map { " --seed-base \($0)" } ?? "") }

  func run(in context: Context) throws -> Bool {
    if isAll { return try CourseTestRun(self, in: context).run() }
    let outcome = try TestRun(self, in: context).run()
    let terminal = context.terminal.resized
    let notes = try notes(on: outcome, in: context.checkout)
    // Leave room for the notes and for a prompt of two lines. An editor reads all lines, whatever its panel's height.
    let reservedRows = 2 + notes.map(terminal.height).reduce(0, +)
    let height = printsEditorProblems ? nil : terminal.rows.map { max(10, $0 - reservedRows) }
    try context.show(
      format, text: isVerbose ? outcome.text : outcome.summary(fitting: height, on: terminal),
      document: outcome.document)
    try printEditorProblems(of: outcome, on: terminal)
    notes.forEach(terminal.printStatus)
    return outcome.isSuccess
  }

  /// The remarks that follow the report.
  private func notes(on outcome: TestRun.Outcome, in checkout: Checkout) throws -> [String] {
    guard case .graded(let report) = outcome else { return try helperAdvice(in: checkout) }
    let earlier =
      report.grade.reportedTest?.verdict == .failed ? try report.grade.selection.earlierFailure(in: checkout) : nil
    let grading = source.isOwn ? try checkout.gradingNotices(for: source == .latest ? [] : [lesson]) : []
    let failure = report.unexplainedFailure.map {
      "lab: the test process failed without reporting a reason. Its last output was:\n\($0)"
    }
    return ([earlier].compactMap(\.self) + grading).map { "\n" + $0.wrapped() } + [failure].compactMap(\.self)
  }

  /// Explains a compile error that the student's helpers cause, because the build used the reference solutions.
  private func helperAdvice(in checkout: Checkout) throws -> [String] {
    guard source == .labs else { return [] }
    let helpers = try HelperUse(by: lesson, in: checkout)
    guard let notice = helpers.notice, !helpers.labs.allSatisfy(checkout.ownLessons(for: lesson, source).contains)
    else { return [] }
    return ["\n" + "\(notice) To test it as it is, run `swift run lab test \(lesson.number) --mine`.".wrapped()]
  }

  /// Prints the editor diagnostics if `--problems` was given. Compile errors already have that format.
  func printEditorProblems(of outcome: TestRun.Outcome, on terminal: Terminal) throws {
    guard printsEditorProblems, format == .text, case .graded(let report) = outcome else { return }
    let problems = EditorProblems(grade: report.grade, postMortem: report.postMortem, locations: report.testLocations)
      .text
    if !problems.isEmpty { try terminal.printLine("\n\(problems)") }
  }
}

extension TestCommand {
  /// The options of every command that runs tests.
  static let flags = ["--mine", "--release", "--problems"]
  static let values = ["--only", "--seed", "--seeds", "--seed-base", "--format"]

  init(parsing rawArguments: ArraySlice<String>) throws {
    try self.init(
      Arguments(
        rawArguments, of: Self.name, flags: ["--latest", "--reference", "--verbose"] + Self.flags, values: Self.values),
      of: Self.name)
  }

  init(_ arguments: Arguments, of command: String) throws {
    isAll = command == Self.name && arguments.operands.first == "all"
    lesson = try isAll ? Lesson.all[0] : arguments.lesson(for: command)
    try arguments.rejectOperands(after: 1)
    source = try arguments.source()
    only = arguments.text("--only")
    seeds = try arguments.number("--seeds", atLeast: 1, atMost: SuiteOptions.maxSeeds)
    seedBase = try arguments.number("--seed-base", atLeast: 0)
    if let seed: UInt64 = try arguments.number("--seed", atLeast: 0) {
      guard seeds == nil, seedBase == nil else {
        throw CommandError.usage("--seed is a single seed, so it cannot be combined with --seeds or --seed-base")
      }
      seeds = 1
      seedBase = seed
    }
    release = arguments.has("--release")
    format = try arguments.format()
    printsEditorProblems = arguments.has("--problems")
    isVerbose = arguments.has("--verbose")
    if isAll, only != nil || isVerbose || printsEditorProblems {
      throw CommandError.usage("--only, --verbose and --problems need a lesson number instead of `all`")
    }
  }

  static let help = """
    swift run lab test N [--mine | --reference] [--only TEST] [--seeds K] [--seed-base S] [--seed S] [--release]
                         [--latest] [--verbose] [--problems] [--format text|json]

    Builds your code for lesson N in Labs/ and runs the lesson's tests. It prints your mark and, if any tests fail,
    the one to fix first, shortened to fit the terminal. A failing randomized run is shrunk to the events that matter.

    Tests that you add to the lesson's folder in Tests/ run too, for no points; see Notes/guides/tests.md.

    With `all` as N, it tests every lab that you have started, on your own earlier labs if they work.

      --mine           use your own code for the earlier lessons too, instead of the reference solutions
      --reference      test the reference solution in Sources/ instead of your code; with `all`, every solution
      --latest         test your latest open-form Raft server against this earlier lab; the result is not recorded
      --only TEST      run one test (FirstLeader/isElected) or one suite (FirstLeader)
      --seeds K        run each randomized test with K seeds
      --seed-base S    start at seed S
      --seed S         run each randomized test with seed S only; the result is not recorded as progress
      --release        build with optimizations (slower to build, faster to run)
      --verbose        print the result of every test, and the failure with a chart of its last events
      --problems       also print open holes and failed tests as compiler diagnostics, for editors
      --format json    print the result as JSON

    Anything that your code prints is saved in .build/lab/suites/tests.txt.

    Examples:
      swift run lab test 1
      swift run lab test 1 --only FirstLeader/isElected
      swift run lab test 3 --mine
      swift run lab test 2 --latest
      swift run lab test all
      swift run lab test all --reference
      swift run lab test 1 --only Reelection --seed 17
      swift run lab test 1 --reference --release --seeds 10000
    """
}
