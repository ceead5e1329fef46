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
      .text(otherOwnFailures, .extras), .text(ownTestErrors.map { terminal.cutting($0.screenful, to: 8) } ?? ""),
      .blank,
    ]
    return FittedReport(elements: score + (focus.map(nextStep) ?? success), terminal: terminal).text(fitting: height)
  }

  /// The number of passed tests in each suite.
  private var suites: String {
    var names: [String] = []
    for result in grade.results where result.chapter != names.last { names.append(result.chapter) }
    var (lines, width) = ([String](), Int.max / 2)
    for name in names {
      let results = grade.results.filter { $0.chapter == name }
      let words = "  \(name) \(results.count(where: \.passed))/\(results.count)"
      if width + words.count > terminal.reportColumns { (lines, width) = (lines + [""], 0) }
      let verdicts = Set(results.map(\.verdict))
      lines[lines.count - 1] += terminal.paint(
        words, verdicts.contains(.failed) ? .red : verdicts.contains(.open) ? .yellow : .green)
      width += words.count
    }
    return lines.joined(separator: "\n")
  }

  private var success: [FittedReport.Element] {
    printouts.flatMap { [FittedReport.Element.text($0), .blank] } + [
      .text(finishedHole), .text(next?.reflowed(to: terminal.reportColumns) ?? ""),
    ]
  }

  private func nextStep(_ focus: TestResult) -> [FittedReport.Element] {
    var failure = FailureSummary(
      result: focus, postMortem: postMortem, places: places, caller: testPlaces.caller(of: focus), terminal: terminal
    ).elements
    failure.append(.text(warningList(limit: 2)))
    let steps =
      focus.verdict == .failed
      ? failure + [.blank, .text(nextHole)] : [.text(finishedHole), .text(nextHole), .blank] + failure
    let (number, source) = (grade.lesson.number, grade.source.option)
    let hole = focus.verdict == .failed ? places.hole : grade.nextHole
    let hint = areHintsWithheld ? nil : hole ?? (hasHints ? "\(number)" : nil)
    let replay = focus.failingRun?.replayCommand(lesson: number, test: focus.test, sourceOption: source)
    let rerun = "swift run lab test \(number) --only \(focus.test.shellWord)\(seedOptions)\(source)"
    return steps + [
      .blank, .step("Hint", hint.map { "swift run lab hint \($0)" }),
      .step(replay == nil ? "Rerun" : "Replay", replay ?? rerun),
      .step("Browser", replay != nil && invitation != nil && focus.death == nil ? RunPage.path : nil, .extras),
      .step(
        "Details",
        "swift run lab test \(number) --verbose\(only.map { " --only \($0.shellWord)" } ?? "")\(seedOptions)\(source)"),
    ]
  }
}
