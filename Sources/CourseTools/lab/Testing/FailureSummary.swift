import Console
import Course

/// The short description of one failing test: the rule, what happened, and where to look.
struct FailureSummary {
  let result: TestResult
  /// The crash diagnostics, if the test terminated its process.
  var postMortem: PostMortem?
  var suspects = SuspectFunctions()
  /// The location in the test, if the failed check is elsewhere.
  var caller: String?
  let terminal: Terminal

  var elements: [FittedReport.Element] {
    let label = result.verdict.label(on: terminal)
    let name = "\(result.test): \(result.shownTitle)".wrapped(to: terminal.reportColumns, after: "      ").trimmed
    let body = postMortem?.elements(columns: terminal.reportColumns) ?? result.shownFailure.map(elements(of:)) ?? []
    return [.text("\(label)  \(terminal.styled(name, .bold))")] + body + [.text(suspects.text)]
  }

  private func elements(of failure: Failure) -> [FittedReport.Element] {
    let diagnosis = failure.diagnosis ?? Diagnosis()
    let output = diagnosis.printed.lines.map { String($0).singleLine.shortened(to: terminal.reportColumns - 2) }
    let lastOutput = ((output.count > 6 ? ["…"] : []) + output.suffix(6)).joined(separator: "\n")
    let printed = FittedReport.Element.text(Self.block("Your code printed:", lastOutput), .printed)
    guard result.verdict == .failed else { return [.text(wrapped(result.summary)), printed] }
    let category = failure.category.map { "; \($0.rawValue)" } ?? ""
    let events = EventList(of: failure, showsSeed: failure.played > 1, on: terminal)
    let sizes = result.sizes.count > 1 ? result.otherCases ?? "" : ""
    return [
      .text(
        failure.property == Failure.expectation
          ? "" : wrapped("Rule: \(failure.property) (\(failure.section)\(category))")),
      .text(wrapped(diagnosis.meaning), .meaning),
      .text(failure.check.map { "Check: \($0)" } ?? ""), .text(caller.map { "Test:  \($0)" } ?? "", .advice),
      .blank, .text(wrapped(failure.headline)), .text(wrapped(sizes), .extras),
      .text(wrapped(diagnosis.harm ?? ""), .harm), .text(wrapped(failure.scriptedPeer ?? ""), .harm),
      .text(diagnosis.drawing ?? "", .drawing), .blank,
      events.map { .events($0.text(limit:)) } ?? .text(""),
      .text(Self.block("Logs (one term per entry; | follows the commit index):", diagnosis.logs), .logs), printed,
      .blank,
      .text(diagnosis.advice.isEmpty ? "" : wrapped("Where to look: \(diagnosis.advice)"), .advice),
    ]
  }

  private func wrapped(_ text: String) -> String { text.wrapped(to: terminal.reportColumns) }

  /// A heading followed by indented lines; empty if there are no lines.
  static func block(_ heading: String, _ text: String) -> String {
    text.isEmpty ? "" : ([heading] + text.lines.map { "  \($0)" }).joined(separator: "\n")
  }
}

extension FittedReport.Element {
  /// A labeled command or path. It is never wrapped, so that it can be copied.
  static func step(_ label: String, _ command: String?, _ part: FittedReport.Part? = nil) -> FittedReport.Element {
    .text(command.map { "\(label):".padded(to: 9) + $0 } ?? "", part)
  }
}
