import Console
import Course

/// `lab test all`: tests every started lab, or every reference solution, and prints one line per lesson.
///
/// A build contains one version of each lesson, so in the shared build a lab runs on the student's earlier labs. If one
/// of those does not work or compile, the lab gets a build of its own, exactly as in `lab test N`.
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
    self.command = command
    self.context = context
    let checkout = context.checkout
    lessons = try Lesson.all.filter { lesson in
      if command.source == .latest { return try checkout.labsOfLatestServer().contains(lesson) }
      guard command.source.isOwn else { return !checkout.withholdsSolution(lesson) }
      return try !checkout.isUnreleased(lesson) && LessonStatus(of: lesson, in: checkout).hasStarted
    }
    guard lessons.isEmpty else { return }
    throw command.source.isOwn
      ? CommandError.usage("you have not started any lab yet; `swift run lab` shows where to begin")
      : CommandError.environment("this checkout has no reference solutions")
  }

  func run() throws -> Bool {
    // Refuse a lesson that cannot be tested before anything is built.
    for lesson in lessons { _ = try testRun(of: lesson) }
    var outcomes: [Lesson: TestRun.Outcome] = [:]
    for group in groups { try run(group, adding: &outcomes) }
    for lesson in lessons where outcomes[lesson] == nil { outcomes[lesson] = try testRun(of: lesson).run() }
    let results = lessons.compactMap { lesson in outcomes[lesson].map { (lesson: lesson, outcome: $0) } }
    let passed = results.count(where: \.outcome.isSuccess)
    let causes = try results.filter { !$0.outcome.isSuccess }.map { try cause(of: $0.outcome) }
    if command.format == .json { for case let cause? in causes { terminal.printStatus(cause) } }
    try context.show(
      command.format, text: text(of: results, causes: causes),
      document: Document(lessons: results.map(\.outcome.document), passed: passed, of: lessons.count))
    if command.source.isOwn {
      let notices = try checkout.gradingNotices(for: command.source == .latest ? [] : lessons)
      for notice in notices { terminal.printStatus("\n" + notice.wrapped()) }
    }
    return passed == lessons.count
  }

  private func testRun(of lesson: Lesson) throws -> TestRun {
    var command = command
    command.lesson = lesson
    return try TestRun(command, in: context)
  }

  /// The labs that a lesson runs on, if they all work.
  private func stack(of lesson: Lesson) -> [Lesson] {
    checkout.ownLessons(
      for: lesson, requesting: command.source == .labs ? lessons : command.source.ownLessons(for: lesson))
  }

  /// The sets of lessons that can share a build. There are several if a guided lab follows one in open form, because
  /// it needs the reference solution in that lab's place.
  var groups: [[Lesson]] {
    guard command.source != .latest, lessons.count > 1 else { return [] }
    return lessons.reduce(into: []) { groups, lesson in
      let index = groups.firstIndex { group in
        group.allSatisfy { stack(of: $0).filter(lesson.stack.contains) == stack(of: lesson).filter($0.stack.contains) }
      }
      if let index { groups[index].append(lesson) } else { groups.append([lesson]) }
    }
  }

  /// Tests the lessons of a group in one build, except those whose earlier labs do not work.
  private func run(_ group: [Lesson], adding outcomes: inout [Lesson: TestRun.Outcome]) throws {
    let build = try SuiteBuild(
      of: checkout, lesson: group[0], and: group, source: command.source, labs: group.flatMap(stack),
      release: command.release)
    try FolderLock.withLock(build.scratch, on: terminal) {
      terminal.printStatus("Building \(group.phrase) …")
      guard try build.build(on: terminal) == nil else { return }
      for (lesson, files) in zip(group, try group.map(checkout.checksum)) {
        let earlier = substitutes(in: LessonSelection(lesson: lesson, own: stack(of: lesson)))
        guard earlier.allSatisfy({ outcomes[$0]?.breaksOnlyConventions == true }) else { continue }
        outcomes[lesson] = .graded(try testRun(of: lesson).run(in: build, files: files))
      }
    }
  }

  /// The student's labs that take the place of solutions on which `lab test N` would run a lesson.
  private func substitutes(in selection: LessonSelection) -> [Lesson] {
    command.source == .labs ? selection.substitutes(in: checkout) : []
  }

  /// Explains a failure that comes from an earlier lab. To find out, it repeats the tests on the reference solutions.
  private func cause(of outcome: TestRun.Outcome) throws -> String? {
    guard case .graded(let report) = outcome, report.grade.reportedTest?.verdict == .failed else { return nil }
    let grade = report.grade
    let selection = report.grade.selection
    guard !substitutes(in: selection).isEmpty else { return try selection.earlierFailure(in: checkout) }
    guard case .graded(let onReference) = try testRun(of: grade.lesson).run() else { return nil }
    let failingTests = grade.failing.map(\.test)
    let fixed = onReference.grade.results.first { $0.passed && failingTests.contains($0.test) }
    guard let test = fixed?.test else { return nil }
    return selection.attribution(of: test, in: checkout)
      + " To see the failure, run `swift run lab test \(grade.lesson.number) --mine\(command.seedOptions)`."
  }

  /// - Parameter causes: for each failed lesson, its cause in an earlier lab if that is known.
  private func text(of results: [(lesson: Lesson, outcome: TestRun.Outcome)], causes: [String?]) -> String {
    let names = results.map { "\($0.lesson.number) \($0.lesson.title)" }
    let width = names.map(\.count).max() ?? 0
    var lines = zip(names, results).map { row(named: $0.padded(to: width), $1.outcome) } + [""]
    let hasSubstitutes = results.contains { _, outcome in
      if case .graded(let report) = outcome { !substitutes(in: report.grade.selection).isEmpty } else { false }
    }
    let note = "Later labs ran on your own finished labs. `swift run lab test N` uses the reference solutions instead."
    lines += ((hasSubstitutes ? [note] : []) + causes.compactMap(\.self)).map { $0.wrapped(to: terminal.reportColumns) }
    if let lesson = results.first(where: { !$0.outcome.isSuccess })?.lesson, causes[0] == nil {
      lines.append("Details: swift run lab test \(lesson.number)\(command.seedOptions)\(command.source.option)")
    }
    lines.append("\(results.count(where: \.outcome.isSuccess)) of \(counted(results.count, "lesson")) passed.")
    return lines.joined(separator: "\n")
  }

  private func row(named name: String, _ outcome: TestRun.Outcome) -> String {
    guard case .graded(let report) = outcome else {
      return "\(TestResult.Verdict.failed.label(on: terminal))  \(name)  The code does not compile."
    }
    let verdict = report.isSuccess ? .passed : report.grade.reportedTest?.verdict ?? .failed
    let tests = counted(report.grade.results.count + report.skippedCount, "test")
    var row = "\(verdict.label(on: terminal))  \(name)  \(report.grade.passed) of \(tests) passed\(report.score)"
    if let own = report.ownTotal { row += "\n        \(own)" }
    guard command.source == .labs || command.source == .allLabs else { return row }
    let layers = report.grade.selection.layerSummary(in: checkout)
    return row + "\n" + terminal.styled(layers.wrapped(to: terminal.reportColumns, after: "        "), .faint)
  }
}

extension TestRun.Outcome {
  /// Whether the code is complete, safe and live, so that later labs can run on it.
  fileprivate var breaksOnlyConventions: Bool {
    guard case .graded(let report) = self, report.unexplainedFailure == nil else { return false }
    return report.grade.failing.allSatisfy { $0.verdict == .failed && $0.violation == .convention }
  }
}
