import Console
import Course

/// The short description of one failing test: the rule, what happened, and the code that ran.
struct FailureSummary {
  let result: TestResult
  /// The crash diagnostics, if the test terminated its process.
  var postMortem: PostMortem?
  var functions = ExecutedFunctions()
  /// The location in the test, if the failed check is elsewhere.
  var caller: String?
  let terminal: Terminal

  var elements: [FittedReport.Element] {
    if result.showsHarm, let failure = result.shownFailure, let story = story(of: failure) { return story }
    let body = postMortem?.elements(on: terminal) ?? result.shownFailure.map(elements(of:)) ?? []
    return [title("\(result.test): \(result.shownTitle)")] + body + [code]
  }

  /// The failure in a paragraph, for a report whose subject is another test.
  var brief: FittedReport.Element {
    let location = postMortem?.culprit.map { " in \($0.function) at \($0.location)" } ?? ""
    let failure = result.termination.map { "The run \($0.reason)\(location)." } ?? result.headline ?? ""
    return .text(
      wrapped("\(result.test) also fails. \(failure) \(functions.sentence)"), .otherFailure,
      otherwise: wrapped("\(result.test) also fails. \(functions.sentence)"))
  }

  private var code: FittedReport.Element { .text(functions.list, .locations, otherwise: wrapped(functions.sentence)) }

  private func title(_ text: String) -> FittedReport.Element {
    let name = text.wrapped(to: terminal.reportColumns, after: "      ").trimmed
    return .text("\(result.verdict.label(on: terminal))  \(terminal.styled(name, .bold))")
  }

  /// Tells a run that did harm, with each of its two moments explained below its event. The test's title is omitted,
  /// because the search for harm may have left its scenario.
  private func story(of failure: Failure) -> [FittedReport.Element]? {
    guard let diagnosis = failure.diagnosis, let run = failure.run, let harm = diagnosis.events.last else { return nil }
    let list = EventList(events: diagnosis.events, terminal: terminal)
    let first = (diagnosis.events.first { $0.importance == .lead } ?? harm).position
    let shrinking = diagnosis.shrinking.map { ", \(Self.describe($0))" } ?? ""
    let harmText = FittedReport.Element.text(wrapped("Harm: \(failure.headline)"))
    let rest = FittedReport.Element.events { list.text(limit: $0) { $0.position > first } }
    let moments = diagnosis.lead.map { [.text(wrapped($0)), code, rest, harmText] } ?? [harmText, code]
    return [
      title("\(result.test): \(counted(run.servers, "server"))\(shrinking)"),
      .text(wrapped(Self.rule(of: failure)), .finding), .text(wrapped(diagnosis.meaning), .meaning), .blank,
      .events { list.text(limit: $0) { $0.position <= first } },
    ] + moments + [.text(wrapped(diagnosis.finding ?? ""), .finding)] + background(of: diagnosis)
  }

  private func elements(of failure: Failure) -> [FittedReport.Element] {
    let diagnosis = failure.diagnosis ?? Diagnosis()
    guard result.verdict == .failed else { return [.text(wrapped(result.summary)), printed(by: diagnosis)] }
    let seed = failure.run.map { "seed \($0.seed), one of \(failure.failing) in \(failure.seedCount) that fail" }
    let conditions = [
      failure.run.map { counted($0.servers, "server") }, failure.seedCount > 1 ? seed : nil,
      diagnosis.shrinking.map(Self.describe),
    ]
    let isCheckEssential = diagnosis.events.isEmpty || failure.property == Failure.expectation
    let heading = "The run with \(conditions.compactMap(\.self).joined(separator: ", "))"
    return [
      .text(wrapped(Self.rule(of: failure))),
      .text(wrapped(diagnosis.meaning), .meaning),
      .text(failure.check.map { "Check: \($0)" } ?? "", isCheckEssential ? nil : .advice),
      .text(caller.map { "Test:  \($0)" } ?? "", .advice),
      .blank, .text(wrapped((failure.category == .safety ? "Harm: " : "") + failure.headline)),
      .text(wrapped(result.sizes.count > 1 ? result.otherCases ?? "" : ""), .extras),
      .text(wrapped(diagnosis.finding ?? ""), .finding), .text(wrapped(failure.scriptedPeer ?? ""), .scriptedPeer),
      .blank, EventList(events: diagnosis.events, terminal: terminal).element(below: heading),
    ] + background(of: diagnosis)
  }

  /// The parts that follow the events.
  private func background(of diagnosis: Diagnosis) -> [FittedReport.Element] {
    [
      .text(diagnosis.drawing ?? "", .drawing),
      .text(Self.block("Logs (one term per entry; | follows the commit index):", diagnosis.logs), .logs),
      printed(by: diagnosis), .blank, .text(wrapped(diagnosis.advice.map { "Where to look: \($0)" } ?? ""), .advice),
    ]
  }

  private func printed(by diagnosis: Diagnosis) -> FittedReport.Element {
    let output = diagnosis.printed.lines.map { String($0).singleLine.shortened(to: terminal.reportColumns - 2) }
    let lastOutput = ((output.count > 6 ? ["…"] : []) + output.suffix(6)).joined(separator: "\n")
    return .text(Self.block("Your code printed:", lastOutput), .printed)
  }

  private static func describe(_ shrinking: Shrinking) -> String {
    shrinking.to < shrinking.from ? "shrunk from \(shrinking.from) events to \(shrinking.to)" : "\(shrinking.to) events"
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
