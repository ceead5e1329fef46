import Console
import Course

/// `lab test all`: tests every started lab, or every reference solution, and prints one line per lesson.
///
/// A build contains one version of each lesson, so in the shared build a lab runs on the student's earlier labs. If one
/// of those fails or does not compile, the lab gets a build of its own, exactly as in `lab test N`.
struct CourseTestRun {
  /// The JSON output.
  private struct Document: Encodable {
    let lessons: [GradeDocument]
    let passed: Int
    let of: Int
  }

  let lessons: [Lesson]
  private let command: TestCommand
  private let context: Context

  private var checkout: Checkout { context.checkout }
  private var terminal: Terminal { context.terminal }

  init(_ command: TestCommand, in context: Context) throws {
    (self.command, self.context) = (command, context)
    let checkout = context.checkout
    lessons = try Lesson.all.filter { lesson in
      guard command.source.isOwn else { return !checkout.withholds(lesson) }
      return try !checkout.lacks(lesson) && LessonStatus(of: lesson, in: checkout).hasBegun
    }
    guard lessons.isEmpty else { return }
    throw command.source.isOwn
      ? CommandError.usage("you have not started any lab yet; `swift run lab` shows where to begin")
      : CommandError.environment("this checkout has no reference solutions")
  }

  func run() throws -> Bool {
    // Refuse a lesson that cannot be tested before anything is built.
    for lesson in lessons { _ = try testRun(of: lesson) }
    var outcomes = try runTogether()
    for lesson in lessons where outcomes[lesson] == nil { outcomes[lesson] = try testRun(of: lesson).run() }
    let results = lessons.compactMap { lesson in outcomes[lesson].map { (lesson: lesson, outcome: $0) } }
    let passed = results.count(where: \.outcome.isGood)
    try context.show(
      command.format, text: text(of: results),
      document: Document(lessons: results.map(\.outcome.document), passed: passed, of: lessons.count))
    return passed == lessons.count
  }

  private func testRun(of lesson: Lesson) throws -> TestRun {
    var command = command
    command.lesson = lesson
    return try TestRun(command, in: context)
  }

  /// Returns the outcomes of the lessons that one build can test.
  private func runTogether() throws -> [Lesson: TestRun.Outcome] {
    // The later solutions and guided labs need components that a lab in open form does not have.
    let shared = lessons.filter { checkout.form(of: $0, from: command.source) == .guided || checkout.withholds($0) }
    guard shared.count > 1 else { return [:] }
    let build = try SuiteBuild(
      of: checkout, lesson: shared[0], and: shared, source: command.source, release: command.release)
    return try FolderLock.hold(build.scratch, on: terminal) {
      terminal.note("Building lessons \(listed(shared.map(\.number))) …")
      guard try build.build(on: terminal) == nil else { return [:] }
      var outcomes: [Lesson: TestRun.Outcome] = [:]
      for (lesson, files) in zip(shared, try shared.map(checkout.checksum))
      where substitutes(for: lesson, in: build.own).allSatisfy({ outcomes[$0]?.isGood == true }) {
        outcomes[lesson] = .graded(try testRun(of: lesson).run(in: build, files: files))
      }
      return outcomes
    }
  }

  /// The student's labs that take the place of solutions on which `lab test N` would run a lesson.
  private func substitutes(for lesson: Lesson, in own: [Lesson]) -> [Lesson] {
    own.filter { lesson.stack.contains($0) && !checkout.ownLessons(for: lesson, command.source).contains($0) }
  }

  func text(of results: [(lesson: Lesson, outcome: TestRun.Outcome)]) -> String {
    let names = results.map { "\($0.lesson.number) \($0.lesson.title)" }
    let width = names.map(\.count).max() ?? 0
    var lines = zip(names, results).map { row(named: $0.padded(to: width), $1.outcome) } + [""]
    let hasSubstitutes = results.contains { lesson, outcome in
      if case .graded(let report) = outcome { !substitutes(for: lesson, in: report.grade.own).isEmpty } else { false }
    }
    if hasSubstitutes {
      let note =
        "Later labs ran on your own finished labs. `swift run lab test N` uses the reference solutions instead."
      lines.append(note.wrapped(to: terminal.reportColumns))
    }
    if let lesson = results.first(where: { !$0.outcome.isGood })?.lesson {
      lines.append("Details: swift run lab test \(lesson.number)\(command.seedOptions)\(command.source.option)")
    }
    lines.append("\(results.count(where: \.outcome.isGood)) of \(counted(results.count, "lesson")) passed.")
    return lines.joined(separator: "\n")
  }

  private func row(named name: String, _ outcome: TestRun.Outcome) -> String {
    guard case .graded(let report) = outcome else {
      return "\(TestResult.Verdict.failed.label(on: terminal))  \(name)  The code does not compile."
    }
    let verdict = report.isGood ? .passed : report.focus?.verdict ?? .failed
    let tests = counted(report.grade.results.count + report.missing, "test")
    return "\(verdict.label(on: terminal))  \(name)  \(report.grade.passed) of \(tests) passed\(report.score)"
  }
}
