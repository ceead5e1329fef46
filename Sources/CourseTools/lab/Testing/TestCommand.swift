import Console
import Course

/// `lab test`: grades a lesson.
struct TestCommand: Command {
  static let name = "test"
  static let example = "test 1"
  static let purpose = "grade your files of lesson 1"

  let lesson: Lesson
  var source = CodeSource.labs
  var only: String?
  var seeds: Int?
  var seedBase: UInt64?
  var release = false
  var format = OutputFormat.text
  /// Whether the result is told to an editor, too.
  var tellsEditor = false

  /// Whether it plays a single seed, which does not count as progress.
  var isLook: Bool { seeds == 1 }

  func run(in context: Context) throws -> Bool {
    let outcome = try TestRun(self, in: context).run()
    try context.show(format, text: outcome.text, document: outcome.document)
    try tellEditor(of: outcome, on: context.terminal)
    if case .graded(let report) = outcome, let words = report.unexplained {
      context.terminal.note("lab: the tests failed without a record of the reason; their last output:\n\(words)")
    }
    return outcome.isGood
  }

  /// Prints what an editor lists, if it is asked for. Compilers print their errors so without being asked.
  func tellEditor(of outcome: TestRun.Outcome, on terminal: Terminal) throws {
    guard tellsEditor, format == .text, case .graded(let report) = outcome else { return }
    let problems = EditorProblems(grade: report.grade, postMortem: report.postMortem).text
    if !problems.isEmpty { try terminal.say("\n\(problems)") }
  }
}

extension TestCommand {
  /// The options of every command that runs tests.
  static let flags = ["--mine", "--release", "--problems"]
  static let values = ["--only", "--seed", "--seeds", "--seed-base", "--format"]

  init(parsing words: ArraySlice<String>) throws {
    try self.init(
      Arguments(words, of: Self.name, flags: ["--reference"] + Self.flags, values: Self.values), of: Self.name)
  }

  init(_ arguments: Arguments, of command: String) throws {
    lesson = try arguments.lesson(for: command)
    try arguments.refuseOperands(after: 1)
    source = try arguments.source()
    only = arguments.text("--only")
    seeds = try arguments.number("--seeds", atLeast: 1, atMost: SuiteOptions.maxSeeds)
    seedBase = try arguments.number("--seed-base", atLeast: 0)
    if let seed: UInt64 = try arguments.number("--seed", atLeast: 0) {
      guard seeds == nil, seedBase == nil else {
        throw CommandError.usage("--seed is a single seed, so it cannot be combined with --seeds or --seed-base")
      }
      (seeds, seedBase) = (1, seed)
    }
    release = arguments.has("--release")
    format = try arguments.format()
    tellsEditor = arguments.has("--problems")
  }

  static let help = """
    swift run lab test N [--mine | --reference] [--only TEST] [--seeds K] [--seed-base S] [--seed S] [--release]
                         [--problems] [--format text|json]

    Builds lesson N from your files in Labs/, runs the tests that grade it, and shows the failure that points most
    closely at what is wrong.

      --mine           builds your own files of the earlier lessons, too, in place of their solutions
      --reference      grades the solution in Sources/ instead
      --only TEST      runs one test (FirstLeader/isElected) or one group of tests (FirstLeader)
      --seeds K        how many seeds a randomized test takes
      --seed-base S    the first of these seeds
      --seed S         plays every randomized test on this one seed; the result does not count as progress
      --release        builds with optimization: slower to build, faster to run
      --problems       prints open holes and failed tests once more, as editors read them
      --format json    prints one JSON document

    The output of your code goes to .build/lab/suites/tests.txt.

    Examples:
      swift run lab test 1
      swift run lab test 1 --only FirstLeader/isElected
      swift run lab test 3 --mine
      swift run lab test 1 --only Reelection --seed 17
      swift run lab test 1 --reference --release --seeds 10000
    """
}
