import Console
import Course

/// The part of a report that shows the student's servers at work for the first time.
extension Report {
  /// Repeats the lesson's first run with a trace and writes its page, if the student has just made it pass.
  mutating func addFirstRun(with runner: SuiteRunner, in checkout: Checkout) throws {
    guard let hole = grade.finishedHole, hole == grade.lesson.firstRunHoles.last,
      let passed = grade.results.first(where: { $0.test == grade.lesson.firstRun?.test && $0.passed })
    else { return }
    defer { terminal.endProgress() }
    let trace = try runner.emptyTrace()
    let run = passed.lastRun.map { Run(servers: passed.sizes.filter { $0 >= 3 }.min() ?? $0.servers, seed: $0.seed) }
    var request = SuiteRunner.RunRequest(only: passed.test, run: run, trace: trace)
    request.outputFile = "first-run.txt"
    firstRun = try runner.runProcess(request).results.first.map { ($0, TraceFile.events(during: trace)) }
    let title = "Lesson \(grade.lesson.number), \(passed.test): \(passed.title)"
    try RunPage(title: title, recordedIn: trace.appendingPathExtension("jsonl"))?.write(in: checkout)
  }

  /// Takes the place of the next open test; nil if there is no run to show.
  var firstRunElements: [FittedReport.Element]? {
    guard let (result, events) = firstRun, result.passed, let run = result.lastRun,
      let goal = grade.lesson.firstRun?.goal
    else { return nil }
    let heading = "A first working cluster: \(goal). These are the main events"
    return [
      .text(finishedHole), EventList(events: events, terminal: terminal).element(below: heading),
      repetition(of: result, run), .step("Browser", RunPage.command),
      .blank, .text(nextHole), hintStep(for: grade.nextHole.map { [$0] } ?? []),
    ]
  }
}
