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

    init(_ bug: Bug, _ outcome: BugRunner.Outcome, areAll: Bool) {
      self.bug = bug
      switch outcome {
      case .doesNotCompile(let output): (verdict, failing) = (.doesNotCompile(output.summary), nil)
      case .played(let results):
        verdict = BugVerdict(of: bug, from: results, areAll: areAll)
        failing = results.first { $0.shownFailure?.recording != nil } ?? results.first { !$0.passed }
      }
    }
  }

  func run() throws -> Bool {
    var documents: [BugsDocument] = []
    for lesson in request.lessons {
      if request.format == .text, request.lessons.count > 1 { try terminal.say("Lesson \(lesson.number)") }
      let judged = try runBugs(lesson)
      let document = BugsDocument(lesson, judged.map { ($0.bug, $0.verdict) })
      documents.append(document)
      if request.writes { try context.checkout.write(document.figures) }
      if request.format == .text {
        if judged.count == 1, let failing = judged[0].failing { try show(failing, of: judged[0].bug) }
        try conclude(document)
      }
      if request.runsAll { try conclude(judged.compactMap(\.report), of: lesson) }
      if request.runsAll, request.writes { try keepRuns(of: judged, in: lesson) }
    }
    if request.format == .json { try terminal.say(documents.json()) }
    return documents.allSatisfy { $0.bugs.allSatisfy(\.right) }
  }

  private func runBugs(_ lesson: Lesson) throws -> [Evaluation] {
    let zoo = Zoo(lesson: lesson, checkout: context.checkout)
    let bugs = try request.chosen(from: try zoo.entries(), of: lesson).map { try $0.bug.get() }
    terminal.note("Building the package for lesson \(lesson.number) …")
    let base = try BaselineBuild(zoo, isInstrumented: request.runsAll, on: terminal)
    let runners = try base.runners(request.jobs, terminal)
    let catchers = KillingTestCache(of: "bugs", in: lesson, of: context.checkout)
    let openForm = try context.checkout.openFormTests(of: lesson)
    // Save the cache even if a later bug throws an error.
    defer { try? catchers.save() }
    let queue = WorkQueue<Bug, Evaluation>(bugs) { try show($0, $1.verdict) }
    let judged = try queue.run(with: runners) { runner, bug in
      let file = bug.edits[0].file
      let likely = catchers.likely(for: bug.id, in: file)
      let judged =
        request.runsAll
        ? try Self.judge(bug, in: zoo, runner: &runner, openForm: openForm)
        : try Self.judge(bug, in: zoo, runner: &runner, likely: likely)
      catchers.note(judged.verdict.catcher, for: bug.id, in: file)
      return judged
    }
    terminal.endProgress()
    return judged
  }

  /// Runs tests on a bug until one catches it. A safety bug must be caught whatever the seed base is.
  private static func judge(_ bug: Bug, in zoo: Zoo, runner: inout BugRunner, likely: [String]) throws -> Evaluation {
    func outcome(onlyFixedSeeds: Bool) throws -> BugRunner.Outcome {
      runner.onlyFixedSeeds = onlyFixedSeeds
      return try runner.runTests(try zoo.edited(bug), likely: likely, until: { bug.isSettled(by: $0) })
    }
    var judged = Evaluation(bug, try outcome(onlyFixedSeeds: bug.category == .safety), areAll: false)
    if bug.category == .safety, !judged.verdict.isRight, case .played(let results) = try outcome(onlyFixedSeeds: false)
    {
      judged.verdict = BugVerdict(ofElusive: bug, from: results)
    }
    return judged
  }

  /// Runs all non-randomized tests on a bug. The randomized tests also run if the verdict is still unsettled, or if the
  /// open form's tests have not yet caught an externally visible bug.
  private static func judge(
    _ bug: Bug, in zoo: Zoo, runner: inout BugRunner, openForm: Set<String>
  ) throws -> Evaluation {
    let outside = bug.inside == nil ? openForm : nil
    let outcome = try runner.runTests(try zoo.edited(bug), on: .allScripts) { result in
      bug.isSettled(by: result) && outside?.contains(result.test) != false
    }
    var judged = Evaluation(bug, outcome, areAll: true)
    if case .played(let results) = outcome {
      judged.run = BrokenRun(of: bug, in: results)
      let shown = try ShownFailure(of: [bug], in: zoo, from: results, runner: runner)
      judged.report = BugReport(of: bug, from: results, shown: shown)
    }
    return judged
  }

  private func show(_ bug: Bug, _ verdict: BugVerdict) throws {
    guard request.format == .text else { return terminal.progress("\(bug.id)  \(bug.name)") }
    let id = terminal.paint(bug.id.padded(to: 4), verdict.isRight ? .green : .red)
    try terminal.say("\(id)  \(bug.name)\n      \(verdict.text)")
    if case .doesNotCompile(let output) = verdict { try terminal.say(output) }
  }

  /// Prints the failure that a student with this bug would see.
  private func show(_ failing: TestResult, of bug: Bug) throws {
    guard let failure = failing.shownFailure else { return }
    try terminal.say("\n\(failing.test): \(failing.shownTitle)\n\n\(failure.report)")
    guard let file = failure.recording,
      let page = RunPage(title: "\(bug.id): \(bug.name)", recordedIn: URL(fileURLWithPath: file))
    else { return }
    try page.write(in: context.checkout)
    try terminal.say("\n\(page.invitation)")
  }

  private func conclude(_ document: BugsDocument) throws {
    try terminal.say("\n\(document.caught) of \(counted(document.of, "bug")) caught")
    let equivalent = document.bugs.count - document.of
    if equivalent > 0 { try terminal.say("Not counted: \(counted(equivalent, "edit")) equivalent to correct code") }
    guard !document.rare.isEmpty else { return }
    try terminal.say("Caught on fewer than half of the seeds: \(document.rare.joined(separator: ", "))")
  }

  /// Saves the example runs for the book.
  private func keepRuns(of judged: [Evaluation], in lesson: Lesson) throws {
    let zoo = Zoo(lesson: lesson, checkout: context.checkout)
    let runs = try judged.compactMap { one in
      try one.run.flatMap { run in try zoo.place(of: one.bug).map { (one.bug, $0, run) } }
    }
    try context.checkout.write(BrokenRun.text(of: BrokenRun.shortest(of: runs)), to: BrokenRun.file(of: lesson))
  }

  /// Prints how accurate the students' failure reports would be.
  private func conclude(_ reports: [BugReport], of lesson: Lesson) throws {
    guard request.format == .text, !reports.isEmpty else { return }
    try terminal.say(reports.accuracy)
    try terminal.say(OpenFormCatchRate(reports, tests: try context.checkout.openFormTests(of: lesson)).text)
  }
}

extension Checkout {
  /// The tests that check only a server's external behavior.
  fileprivate func openFormTests(of lesson: Lesson) throws -> Set<String> {
    Set(try testNames(of: lesson, in: .open).names)
  }
}
