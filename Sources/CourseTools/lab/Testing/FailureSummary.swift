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
  /// Whether the report shows harm with another failure.
  var isHarmShownElsewhere = false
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
    let finding = isHarmShownElsewhere && failure.category == .rule ? nil : diagnosis.finding
    let events = EventList(of: failure, showsSeed: failure.seedCount > 1, on: terminal)
    let sizes = result.sizes.count > 1 ? result.otherCases ?? "" : ""
    return [
      .text(wrapped(Self.rule(of: failure))),
      .text(wrapped(diagnosis.meaning), .meaning),
      .text(failure.check.map { "Check: \($0)" } ?? ""), .text(caller.map { "Test:  \($0)" } ?? "", .advice),
      .blank, .text(wrapped((failure.category == .safety ? "Harm: " : "") + failure.headline)),
      .text(wrapped(sizes), .extras),
      .text(wrapped(finding ?? "")), .text(wrapped(failure.scriptedPeer ?? ""), .scriptedPeer),
      .text(diagnosis.drawing ?? "", .drawing), .blank,
      events.map { .events($0.text(limit:)) } ?? .text(""),
      .text(Self.block("Logs (one term per entry; | follows the commit index):", diagnosis.logs), .logs), printed,
      .blank,
      .text(diagnosis.advice.isEmpty ? "" : wrapped("Where to look: \(diagnosis.advice)"), .advice),
    ]
  }

  /// Names the rule. A convention is a property of the test, since other violations of the same rule may be unsafe.
  private static func rule(of failure: Failure) -> String {
    guard failure.property != Failure.expectation else { return "" }
    guard failure.category == .convention else {
      let category = failure.category.flatMap { $0 == .rule ? nil : "; \($0.rawValue)" }
      return "Rule: \(failure.property) (\(failure.section)\(category ?? ""))"
    }
    return "Rule: \(failure.property) (\(failure.section)). This test checks a convention."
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
