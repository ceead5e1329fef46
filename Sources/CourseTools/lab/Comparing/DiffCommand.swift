import Console
import Course

/// `lab diff`: compares the student's files for a lesson with the reference solution.
struct DiffCommand: Command {
  static let name = "diff"
  static let example = "diff 1"
  static let purpose = "compare your lesson 1 with the reference solution"

  let lesson: Lesson
  /// The lesson whose server type is compared with that of `lesson`; nil to compare the student's files.
  var later: Lesson?
  /// The hole or file to compare; nil for all.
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
        "you are solving lesson \(lesson.number) in open form, so a line-by-line comparison is not possible. The"
          + " reference design is in \(lesson.sourceFolder), and \(lesson.note) explains it")
    }
    if !spoil { try requireAllPassed(in: context.checkout) }
    let comparison = try SolutionComparison(of: lesson, in: context.checkout, only: only)
    let text = ComparisonText(comparison: comparison, terminal: context.terminal).text
    try context.show(format, text: text.isEmpty ? identicalMessage : text, document: comparison)
    return true
  }

  /// Throws in a student repository that does not include the solution.
  private func requireSolution(in checkout: Checkout) throws {
    guard checkout.swiftFiles(in: lesson.sourceFolder).isEmpty else { return }
    throw CommandError.environment(
      "this checkout does not include the reference solution for lesson \(lesson.number)"
        + " (\(lesson.sourceFolder)), so there is nothing to compare with")
  }

  /// Throws unless all tests passed in the last run, so that students do not see the solution by accident.
  private func requireAllPassed(in checkout: Checkout) throws {
    let tests = try checkout.pointsTable(of: lesson).names
    let passed = Set(try checkout.currentResults(of: lesson).filter(\.passed).map(\.test))
    let missing = tests.filter { !passed.contains($0) }
    guard !missing.isEmpty else { return }
    let count = "\(tests.count - missing.count) of \(counted(tests.count, "test"))"
    throw CommandError.failed(
      "\(count) for lesson \(lesson.number) passed in your last run. The solution is hidden until they all pass;"
        + " add --spoil to see it anyway")
  }

  private var identicalMessage: String {
    let subject = only.map { $0.first?.isNumber == true ? "Hole \($0)" : $0 } ?? "Lesson \(lesson.number)"
    return "\(subject) is identical to the reference solution."
  }
}

extension DiffCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(rawArguments, of: Self.name, flags: ["--spoil"], values: ["--format"])
    lesson = try arguments.lesson(for: Self.name)
    try arguments.rejectOperands(after: 2)
    let second = arguments.operands.dropFirst().first
    later = try second.flatMap { Int($0) }.map { try Lesson.named(String($0)) }
    only = later == nil ? second : nil
    spoil = arguments.has("--spoil")
    format = try arguments.format()
  }

  static let help = """
    swift run lab diff N [HOLE|FILE] [--spoil] [--format text|json]
    swift run lab diff N M [--format text|json]

    Shows how your files for lesson N differ from the reference solution, hole by hole. All of the lesson's tests must
    have passed first. A terminal with at least 120 columns shows the two versions side by side. A narrower one marks
    your lines with - and the solution's lines with +.

    With two lesson numbers, compares their server types to show what lesson M adds to lesson N. This uses the reference
    solutions if the checkout includes them, and your files otherwise.

      --spoil          show the solution even if some tests have not passed
      --format json    print the result as JSON

    Examples:
      swift run lab diff 1
      swift run lab diff 1 1.4
      swift run lab diff 2 Log.swift
      swift run lab diff 1 1.9 --spoil
      swift run lab diff 4 5
    """
}
