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
    let body = firstRunElements ?? mainTest.map(nextStep) ?? success
    return FittedReport(elements: score + capEvidence + ownTests + body, terminal: terminal).text(fitting: height)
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

  /// The command that gives hints for these holes.
  func hintStep(for holes: [String]) -> FittedReport.Element {
    guard !areHintsWithheld, let first = holes.first else { return .text("") }
    let choice = holes.count > 6 ? "a hole in parentheses above" : "one of \(holes.joined(separator: ", "))"
    return .step("Hint", "swift run lab hint \(holes.count == 1 ? first : "N, for \(choice)")")
  }

  private func nextStep(_ mainTest: TestResult) -> [FittedReport.Element] {
    let other = otherTest.map { [.blank, summary(of: $0).brief] } ?? []
    let failure = summary(of: mainTest).elements + other + [.text(warningList(limit: 2))]
    let hasFailed = mainTest.verdict == .failed
    let steps =
      hasFailed
      ? failure + [.blank, .text(nextHole)]
      : [.text(finishedHole), .text(nextHole), .blank] + failure
    // A component test sets up its own state, whereas an event may only reveal what earlier ones did.
    let component = otherTest.flatMap { $0.kind == .direct ? functions[$0.test]?.holes : nil } ?? []
    let ran = component.isEmpty ? functions[mainTest.test]?.holes ?? [] : component
    let holes = hasFailed ? ran : grade.nextHole.map { [$0] } ?? []
    let hasPage = mainTest.failingRun != nil && browserHint != nil && mainTest.termination == nil
    let options = (only.map { " --only \($0.shellWord)" } ?? "") + seedOptions + grade.source.option
    return steps + [
      .blank, hintStep(for: holes), repetition(of: mainTest, mainTest.failingRun),
      .step("Browser", hasPage ? RunPage.command : nil, .extras),
      .step(
        "Details", "swift run lab test \(grade.lesson.number) --verbose\(options)",
        mainTest.failingRun.map { _ in .advice }),
    ]
  }
}
