import Console
import Course
import Foundation
import KnownBugs

/// `lab bugs`: checks that the lessons' suites catch the known bugs.
struct BugsCommand {
  let request: BugsRequest
  let context: Context

  private var terminal: Terminal { context.terminal }

  /// The outcome of testing one bug.
  private struct Evaluation {
    let bug: Bug
    var verdict: BugVerdict
    /// A failing test, preferably one with a recorded run.
    let failing: TestResult?
    /// What a student would see. It is set only with `--all`.
    var report: BugReport?
    /// A run that demonstrates the bug. It is set only with `--all`.
    var run: BrokenRun?

    init(_ bug: Bug, _ outcome: BugRunner.Outcome, isExhaustive: Bool) {
      self.bug = bug
      switch outcome {
      case .doesNotCompile(let output):
        verdict = .doesNotCompile(output)
        failing = nil
      case .completed(let results):
        verdict = BugVerdict(of: bug, from: results, isExhaustive: isExhaustive)
        failing = results.first { $0.shownFailure?.recording != nil } ?? results.first { !$0.passed }
      }
    }
  }

  func run() throws -> Bool {
    var documents: [BugsDocument] = []
    for lesson in request.lessons {
      if request.format == .text, request.lessons.count > 1 { try terminal.printLine("Lesson \(lesson.number)") }
      let evaluations = try runBugs(lesson)
      let document = BugsDocument(lesson, evaluations.map { ($0.bug, $0.verdict) })
      documents.append(document)
      if request.writes { try context.checkout.write(document.statistics) }
      if request.format == .text {
        if evaluations.count == 1, let failing = evaluations[0].failing { try show(failing, of: evaluations[0].bug) }
        try printSummary(document)
      }
      if request.runsAll { try printSummary(evaluations.compactMap(\.report), of: lesson) }
      if request.runsAll, request.writes { try saveRuns(of: evaluations, in: lesson) }
    }
    if request.format == .json { try terminal.printLine(documents.json()) }
    return documents.allSatisfy { $0.bugs.allSatisfy(\.isExpected) }
  }

  private func runBugs(_ lesson: Lesson) throws -> [Evaluation] {
    let zoo = Zoo(lesson: lesson, checkout: context.checkout)
    let bugs = try request.selected(from: try zoo.entries(), of: lesson).map { try $0.bug.get() }
    terminal.printStatus("Building the package for lesson \(lesson.number) …")
    let baseline = try BaselineBuild(zoo, on: terminal)
    let runners = try baseline.runners(request.jobs, terminal)
    let killingTests = KillingTestCache(of: "bugs", in: lesson, of: context.checkout)
    let openForm = try context.checkout.openFormTests(of: lesson)
    // Save the cache even if a later bug throws an error.
    defer { try? killingTests.save() }
    let queue = WorkQueue<Bug, Evaluation>(bugs) { try show($0, $1.verdict) }
    let evaluations = try queue.run(with: runners) { runner, bug in
      let file = bug.edits[0].file
      let likely = killingTests.likelyTests(for: bug.id, in: file)
      let evaluation =
        request.runsAll
        ? try Self.evaluate(bug, in: zoo, runner: &runner, openForm: openForm)
        : try Self.evaluate(bug, in: zoo, runner: &runner, likely: likely)
      killingTests.record(evaluation.verdict.killingTest, for: bug.id, in: file)
      return evaluation
    }
    terminal.endProgress()
    return evaluations
  }

  /// Runs tests on a bug until one catches it. A safety bug must be caught whatever the seed base is.
  private static func evaluate(_ bug: Bug, in zoo: Zoo, runner: inout BugRunner, likely: [String]) throws -> Evaluation
  {
    func outcome(onlyFixedSeeds: Bool) throws -> BugRunner.Outcome {
      runner.onlyFixedSeeds = onlyFixedSeeds
      return try runner.runTests(try zoo.edited(bug), likely: likely, until: { bug.isSettled(by: $0) })
    }
    var evaluation = Evaluation(bug, try outcome(onlyFixedSeeds: bug.limitsMark), isExhaustive: false)
    if bug.limitsMark, !evaluation.verdict.isExpected,
      case .completed(let results) = try outcome(onlyFixedSeeds: false)
    {
      evaluation.verdict = BugVerdict(ofUnsettled: bug, from: results)
    }
    return evaluation
  }

  /// Runs all non-randomized tests on a bug. The randomized tests also run if the verdict is still unsettled, or if the
  /// open form's tests have not yet caught an externally visible bug.
  private static func evaluate(
    _ bug: Bug, in zoo: Zoo, runner: inout BugRunner, openForm: Set<String>
  ) throws -> Evaluation {
    let requiredTests = bug.componentOnlyReason == nil ? openForm : nil
    let outcome = try runner.runTests(try zoo.edited(bug), on: .allScripts) { result in
      bug.isSettled(by: result) && requiredTests?.contains(result.test) != false
    }
    var evaluation = Evaluation(bug, outcome, isExhaustive: true)
    if case .completed(let results) = outcome {
      evaluation.run = BrokenRun(of: bug, in: results)
      evaluation.report = BugReport(of: bug, from: results)
    }
    return evaluation
  }

  private func show(_ bug: Bug, _ verdict: BugVerdict) throws {
    guard request.format == .text else { return terminal.progress("\(bug.id)  \(bug.name)") }
    let id = terminal.styled(bug.id.padded(to: 4), verdict.isExpected ? .green : .red)
    try terminal.printLine("\(id)  \(bug.name)\n      \(verdict.text)")
    if case .doesNotCompile(let output) = verdict { try terminal.printLine(output) }
  }

  /// Prints the failure that a student with this bug would see.
  private func show(_ failing: TestResult, of bug: Bug) throws {
    guard let failure = failing.shownFailure else { return }
    try terminal.printLine("\n\(failing.test): \(failing.shownTitle)\n\n\(failure.report)")
    guard let file = failure.recording,
      let page = RunPage(title: "\(bug.id): \(bug.name)", recordedIn: URL(fileURLWithPath: file))
    else { return }
    try page.write(in: context.checkout)
    try terminal.printLine("\n\(page.browserHint)")
  }

  private func printSummary(_ document: BugsDocument) throws {
    try terminal.printLine("\n\(document.caught) of \(counted(document.of, "bug")) caught")
    let equivalent = document.bugs.count - document.of
    if equivalent > 0 {
      try terminal.printLine("Not counted: \(counted(equivalent, "edit")) equivalent to correct code")
    }
    guard !document.rare.isEmpty else { return }
    try terminal.printLine("Caught on fewer than half of the seeds: \(document.rare.joined(separator: ", "))")
  }

  /// Saves the example runs for the book.
  private func saveRuns(of evaluations: [Evaluation], in lesson: Lesson) throws {
    let zoo = Zoo(lesson: lesson, checkout: context.checkout)
    let runs = try evaluations.compactMap { evaluation in
      try evaluation.run.flatMap { run in try zoo.location(of: evaluation.bug).map { (evaluation.bug, $0, run) } }
    }
    try context.checkout.write(BrokenRun.text(of: BrokenRun.shortest(of: runs)), to: BrokenRun.file(of: lesson))
  }

  /// Prints how accurate the students' failure reports would be.
  private func printSummary(_ reports: [BugReport], of lesson: Lesson) throws {
    guard request.format == .text, !reports.isEmpty else { return }
    try terminal.printLine(reports.accuracy)
    try terminal.printLine(OpenFormCatchRate(reports, tests: try context.checkout.openFormTests(of: lesson)).text)
  }
}

extension Checkout {
  /// The tests that check only a server's external behavior.
  fileprivate func openFormTests(of lesson: Lesson) throws -> Set<String> {
    Set(try pointsTable(of: lesson, in: .open).names)
  }
}
