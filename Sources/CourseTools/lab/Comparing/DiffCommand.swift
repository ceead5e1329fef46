import Console
import Course

/// `lab diff`: the student's files of a lesson beside the course's own solution.
struct DiffCommand: Command {
  static let name = "diff"
  static let example = "diff 1"
  static let purpose = "compare your solution of lesson 1 with the course's own"

  let lesson: Lesson
  /// The later lesson whose page is compared with that of `lesson`; nil to compare the student's files.
  var later: Lesson?
  /// The hole or the file that is compared; nil for all.
  var only: String?
  var spoil = false
  var format = OutputFormat.text

  func run(in context: Context) throws -> Bool {
    if let later {
      let comparison = try ServerComparison(from: lesson, to: later, in: context.checkout)
      try context.show(format, text: comparison.text(for: context.terminal), document: comparison)
      return true
    }
    try requireSolution(in: context.checkout)
    try context.require(lesson, from: .labs)
    guard context.checkout.form(of: lesson) == .guided else {
      throw CommandError.failed(
        "your server of lesson \(lesson.number) is of your own design, and its lines do not match any solution's;"
          + " the course's design is in \(lesson.sourceFolder), and \(lesson.note) explains it")
    }
    if !spoil { try requireAllPassed(in: context.checkout) }
    let comparison = try SolutionComparison(of: lesson, in: context.checkout, only: only)
    let text = ComparisonText(comparison: comparison, terminal: context.terminal).text
    try context.show(format, text: text.isEmpty ? sameness : text, document: comparison)
    return true
  }

  /// A handout has no solutions.
  private func requireSolution(in checkout: Checkout) throws {
    guard checkout.files(in: lesson.sourceFolder, endingIn: ".swift").isEmpty else { return }
    throw CommandError.environment(
      "the solution of lesson \(lesson.number) is not in this checkout (it would be in \(lesson.sourceFolder)), so"
        + " there is nothing to compare with")
  }

  /// A student whose tests do not all pass yet sees how many do, and not the solution.
  private func requireAllPassed(in checkout: Checkout) throws {
    let tests = try checkout.testNames(of: lesson).names
    let passed = Set(try checkout.currentResults(of: lesson).filter(\.passed).map(\.test))
    let missing = tests.filter { !passed.contains($0) }
    guard !missing.isEmpty else { return }
    let count = "\(tests.count - missing.count) of \(counted(tests.count, "test"))"
    throw CommandError.failed(
      "\(count) of lesson \(lesson.number) passed in your last run; the solution is shown when all do, or now with"
        + " --spoil")
  }

  private var sameness: String {
    let what = only.map { $0.first?.isNumber == true ? "Hole \($0)" : $0 } ?? "Lesson \(lesson.number)"
    return "\(what): no line differs from the solution."
  }
}

extension DiffCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(words, of: Self.name, flags: ["--spoil"], values: ["--format"])
    lesson = try arguments.lesson(for: Self.name)
    try arguments.refuseOperands(after: 2)
    let second = arguments.operands.dropFirst().first
    later = try second.flatMap { Int($0) }.map { try Lesson.named(String($0)) }
    only = later == nil ? second : nil
    spoil = arguments.has("--spoil")
    format = try arguments.format()
  }

  static let help = """
    swift run lab diff N [HOLE|FILE] [--spoil] [--format text|json]
    swift run lab diff N M [--format text|json]

    Compares your files of lesson N with the course's own solution: only what differs, hole by hole. On a terminal of
    120 columns or more the two stand side by side; on others your lines are marked with - and the solution's with +.
    It works once all tests of the lesson have passed.

    With two lessons it compares their server pages: what lesson M adds to lesson N. The pages are the course's own, or
    yours where these are not here.

      --spoil          shows the solution before that
      --format json    prints one JSON document

    Examples:
      swift run lab diff 1
      swift run lab diff 1 1.4
      swift run lab diff 2 Log.swift
      swift run lab diff 1 1.9 --spoil
      swift run lab diff 4 5
    """
}
