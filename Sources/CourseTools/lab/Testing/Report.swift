import Console
import Course

/// The text output of `lab test`. With `--verbose`, it is a table of results followed by one failure in full.
struct Report {
  var grade: Grade
  /// `mainTest` with a shrunk run, if it could be shrunk.
  var shrunk: TestResult?
  /// The line that points to the web page of the failing run.
  var browserHint: String?
  /// The crash diagnostics for the reported test, if it terminated its process.
  var postMortem: PostMortem?
  /// The student's functions that ran in the failures of `mainTest` and `otherTest`, by test.
  var functions: [String: ExecutedFunctions] = [:]
  var testLocations = TestLocations()
  /// The result of the lesson's first run, with its events, if the student has just made it pass.
  var firstRun: (result: TestResult, events: [Diagnosis.Event])?
  /// The compiler's warnings about the code that the student has written.
  var warnings: [CompilerWarning] = []
  /// The errors because of which the student's own tests were left out.
  var ownTestErrors: CompilerOutput?
  var areHintsWithheld = false
  /// The options that selected the tests and the seeds, for the commands that repeat them.
  var only: String?
  var seedOptions = ""
  /// The number of tests that were skipped because too many others timed out.
  var skippedCount = 0
  /// Whether so many tests timed out that the run was cut short.
  var stoppedEarly = false
  /// The next steps to suggest if every test passed.
  var next: String?
  /// The last output of a test process that failed even though all of its tests passed.
  var unexplainedFailure: String?
  var terminal: Terminal

  private static let maxOtherFailures = 10
  private static let maxPrintouts = 3

  /// The whole report.
  var text: String {
    let cap = FittedReport(elements: capEvidence, terminal: terminal).text(fitting: .max)
    return paragraphs([heading, table] + printouts + [total, cap, ownTestErrors?.screenful ?? ""] + advice)
  }

  /// The failing test to describe: the one that shows harm, if there is any.
  var mainTest: TestResult? { shrunk ?? grade.harmfulTest ?? grade.reportedTest }

  /// The test that would be described if there were no harm. It is usually a component test, and nearer to the bug.
  var otherTest: TestResult? { grade.reportedTest.flatMap { $0.test == mainTest?.test ? nil : $0 } }

  func summary(of result: TestResult) -> FailureSummary {
    FailureSummary(
      result: result, postMortem: result.termination == nil ? nil : postMortem,
      functions: functions[result.test] ?? ExecutedFunctions(), caller: testLocations.caller(of: result),
      terminal: terminal)
  }

  /// The command that replays a run of a test, or else repeats the whole test.
  func repetition(of result: TestResult, _ run: Run?) -> FittedReport.Element {
    let number = grade.lesson.number
    let source = grade.source.option
    return run.map { .step("Replay", $0.replayCommand(lesson: number, test: result.test, sourceOption: source)) }
      ?? .step("Rerun", "swift run lab test \(number) --only \(result.test.shellWord)\(seedOptions)\(source)")
  }

  var isSuccess: Bool { grade.allResults.allSatisfy(\.passed) && unexplainedFailure == nil && ownTestErrors == nil }

  private func paragraphs(_ parts: [String]) -> String { parts.filter { !$0.isEmpty }.joined(separator: "\n\n") }

  var heading: String {
    let lesson = grade.lesson
    return
      "Lesson \(lesson.number), \(lesson.title.lowercased()): \(grade.source.description(for: lesson, own: grade.own))"
  }

  var total: String {
    if grade.results.isEmpty, let ownTotal { return ownTotal }
    let failed = grade.failing.count { $0.verdict == .failed }
    let rest = [(failed, "failed"), (grade.failing.count - failed, "open")].filter { count, _ in count > 0 }
    let passed = "\(grade.passed) of \(counted(grade.results.count, "test")) passed"
    let counts = ([passed] + rest.map { "\($0) \($1)" }).joined(separator: ", ")
    let skipped =
      "\(counted(skippedCount, "other test was", "other tests were")) not run, because too many tests timed out."
    return [counts + score, capNotice, skippedCount > 0 ? skipped : nil, ownTotal].compactMap(\.self).joined(
      separator: "\n")
  }

  var score: String { grade.mark.map { ". Mark: \($0.value) of 100 points." } ?? "." }

  private var capNotice: String? {
    let cited = grade.harmfulTest ?? CapEvidence(of: grade, preferring: mainTest)?.result ?? mainTest
    return grade.mark?.capNotice(citing: cited?.test)?.wrapped(to: terminal.reportColumns)
  }

  /// The run that caps the mark; empty if `mainTest` already shows it.
  var capEvidence: [FittedReport.Element] {
    guard grade.harmfulTest == nil, let evidence = CapEvidence(of: grade, preferring: mainTest),
      evidence.result.test != mainTest?.test || evidence.failure != nil
    else { return [] }
    return [
      .text(evidence.sentence.wrapped(to: terminal.reportColumns)), repetition(of: evidence.result, evidence.run),
    ]
  }

  // MARK: The table

  /// Whether the table has room for the seeds and time columns.
  private var isWide: Bool { terminal.reportColumns >= 100 }

  /// The results, grouped by suite.
  private var table: String {
    let width = grade.allResults.map(\.shortName.count).max() ?? 0
    var lines = [terminal.styled("        points  \(isWide ? "seeds    time  " : "")test", .faint)]
    var suiteName: String?
    for result in grade.allResults {
      if result.suiteName != suiteName { lines.append(terminal.styled(result.suiteName, .bold)) }
      suiteName = result.suiteName
      lines.append(row(result, nameWidth: width))
    }
    if grade.mark != nil { lines.append("\nNotes/reference/marks.md explains how these points become the mark.") }
    return lines.joined(separator: "\n")
  }

  private func row(_ result: TestResult, nameWidth: Int) -> String {
    let earned = result.violation == nil ? result.points : result.earned
    let points = "\(earned)/\(result.points)".alignedRight(in: 7)
    let seeds = (result.seeds > 0 ? "\(result.seeds)" : "-").alignedRight(in: 5)
    let time = "\(result.seconds.twoDecimals) s".alignedRight(in: 6)
    let name = result.shortName.padded(to: nameWidth)
    let figures = isWide ? "\(points)  \(seeds)  \(time)" : points
    let message = "\(figures)  \(name)  \(result.shownTitle)"
    return "  \(result.verdict.label(on: terminal)) \(message.shortened(to: terminal.reportColumns - 7))"
  }

  /// The output of the student's code in passing tests. A failing test includes the output in its own report.
  var printouts: [String] {
    let printing = grade.allResults.filter { $0.passed && !$0.printed.isEmpty }
    guard printing.count <= Self.maxPrintouts else {
      let message =
        "Your code printed output in \(printing.count) passing tests. To see it, select one test with"
        + " `--only \(printing[0].test)`."
      return [message.wrapped(to: terminal.reportColumns)]
    }
    return printing.map { result in
      (["In \(result.test), your code printed:"] + result.printed.lines.map { "  \($0)" }).joined(separator: "\n")
    }
  }

  // MARK: What to do next

  /// The failures and the next hole to fill, or the next steps if every test passed.
  private var advice: [String] {
    guard let mainTest else { return next.map { [$0.reflowed(to: terminal.reportColumns)] } ?? [] }
    let shown = [mainTest, otherTest].compactMap(\.self)
    let failures = shown.map(details) + [browserHint ?? "", warningList(limit: .max)]
    return [others(than: shown)]
      + (mainTest.verdict == .failed ? failures + [nextHole] : [finishedHole, nextHole] + failures)
  }

  private func details(of result: TestResult) -> String {
    guard !result.showsHarm else {
      let story = summary(of: result).elements + [.blank, repetition(of: result, result.failingRun)]
      return FittedReport(elements: story, terminal: terminal).text(fitting: .max)
    }
    let name = "\(result.test): \(result.shownTitle)".wrapped(to: terminal.reportColumns, after: "      ").trimmed
    let title = result.verdict.label(on: terminal) + "  " + terminal.styled(name, .bold)
    let report = result.shownFailure.map { $0.report.isEmpty ? $0.headline : $0.report } ?? ""
    let others = result.otherCases.map { "(\($0))" } ?? ""
    let crashReport = result.termination == nil ? "" : postMortem?.text(on: terminal) ?? ""
    let caller = testLocations.caller(of: result).map { "Test: \($0)" } ?? ""
    return paragraphs([title, caller, report, others, crashReport, functions[result.test]?.list ?? ""])
  }

  /// Summarizes the other failures in one line each, up to a limit that keeps the full report on the screen. Tests that
  /// reached open holes are only counted.
  private func others(than described: [TestResult]) -> String {
    let others = grade.allResults.filter { !$0.passed && !described.map(\.test).contains($0.test) }
    let failed = others.filter { $0.verdict == .failed }
    let shown = failed.prefix(Self.maxOtherFailures)
    let width = shown.map(\.test.count).max() ?? 0
    let lines = shown.map { "  \($0.test.padded(to: width))  \($0.summary)".shortened(to: terminal.reportColumns) }
    let more = failed.count - shown.count
    let rest = more > 0 ? ["  … and \(more) more (see the table above)"] : []
    let list = failed.isEmpty ? [] : ["Other failures:"] + lines + rest
    return ([list.joined(separator: "\n")] + openTestsNotice(others.count - failed.count))
      .filter { !$0.isEmpty }.joined(separator: "\n\n")
  }

  private func openTestsNotice(_ count: Int) -> [String] {
    guard count > 0 else { return [] }
    return [
      "\(counted(count, "other test")) reached an open hole and cannot be judged yet.".wrapped(
        to: terminal.reportColumns)
    ]
  }
}

extension TestResult.Verdict {
  /// The verdict in four columns.
  func label(on terminal: Terminal) -> String {
    switch self {
    case .passed: terminal.styled("ok  ", .green)
    case .failed: terminal.styled("FAIL", .red)
    case .open: terminal.styled("open", .yellow)
    }
  }
}
