import Console
import Course

/// The default output of `lab test` and `lab watch`: the score, and the one thing to fix.
extension Report {
  /// The height of the summary in a file or a pipe.
  static let defaultHeight = 38

  /// Returns a summary of at most `height` rows.
  func summary(fitting height: Int) -> String {
    let score: [FittedReport.Element] = [
      .text(heading.wrapped(to: terminal.reportColumns), .extras), .text(suites, .suites), .text(total),
    ]
    let ownTests: [FittedReport.Element] = [
      .text(otherOwnFailures, .extras), .text(ownTestErrors.map { terminal.truncating($0.screenful, to: 8) } ?? ""),
      .blank,
    ]
    // A full screen shortens long paragraphs, but not single lines.
    let harm = harm.map { FittedReport.Element.text($0) }
    let body = firstRunElements ?? reportedTest.map(nextStep) ?? success
    return FittedReport(elements: score + harm + ownTests + body, terminal: terminal).text(fitting: height)
  }

  /// The number of passed tests in each suite.
  private var suites: String {
    var names: [String] = []
    for result in grade.results where result.suiteName != names.last { names.append(result.suiteName) }
    var lines: [String] = []
    // The first cell exceeds this width, and so starts the first line.
    var width = Int.max / 2
    for name in names {
      let results = grade.results.filter { $0.suiteName == name }
      let cell = "  \(name) \(results.count(where: \.passed))/\(results.count)"
      if width + cell.count > terminal.reportColumns {
        lines.append("")
        width = 0
      }
      lines[lines.count - 1] += terminal.styled(cell, Self.style(for: results))
      width += cell.count
    }
    return lines.joined(separator: "\n")
  }

  private static func style(for results: [TestResult]) -> Terminal.Style {
    if results.contains(where: { $0.verdict == .failed }) { return .red }
    return results.contains { $0.verdict == .open } ? .yellow : .green
  }

  private var success: [FittedReport.Element] {
    printouts.flatMap { [FittedReport.Element.text($0), .blank] } + [
      .text(finishedHole), .text(next?.reflowed(to: terminal.reportColumns) ?? ""),
    ]
  }

  /// The command that gives hints for a hole, or else for the lesson.
  func hintStep(for hole: String?) -> FittedReport.Element {
    let lessonTopic = hasHints ? "\(grade.lesson.number)" : nil
    let topic = areHintsWithheld ? nil : hole ?? lessonTopic
    return .step("Hint", topic.map { "swift run lab hint \($0)" })
  }

  private func nextStep(_ reportedTest: TestResult) -> [FittedReport.Element] {
    var failure = FailureSummary(
      result: reportedTest, postMortem: postMortem, suspects: suspects, caller: testLocations.caller(of: reportedTest),
      isHarmShownElsewhere: !harm.isEmpty, terminal: terminal
    ).elements
    failure.append(.text(warningList(limit: 2)))
    let steps =
      reportedTest.verdict == .failed
      ? failure + [.blank, .text(nextHole)]
      : [.text(finishedHole), .text(nextHole), .text(suggestion, .advice), .blank] + failure
    let number = grade.lesson.number
    let source = grade.source.option
    let hole = reportedTest.verdict == .failed ? suspects.hole : grade.nextHole
    let replay = reportedTest.failingRun?.replayCommand(lesson: number, test: reportedTest.test, sourceOption: source)
    let rerun = "swift run lab test \(number) --only \(reportedTest.test.shellWord)\(seedOptions)\(source)"
    let hasPage = replay != nil && browserHint != nil && reportedTest.termination == nil
    let onlyOption = only.map { " --only \($0.shellWord)" } ?? ""
    return steps + [
      .blank, hintStep(for: hole),
      .step(replay == nil ? "Rerun" : "Replay", replay ?? rerun),
      .step("Browser", hasPage ? RunPage.command : nil, .extras),
      .step("Details", "swift run lab test \(number) --verbose\(onlyOption)\(seedOptions)\(source)"),
    ]
  }
}
