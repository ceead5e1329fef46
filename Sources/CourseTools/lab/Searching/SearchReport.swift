import Console
import Course

/// The output of `lab search`: what each preset covered, and the violation if one was found.
struct SearchReport {
  let command: SearchCommand
  /// The lessons that are built from `Labs/`.
  let own: [Lesson]
  let terminal: Terminal
  /// One result per preset. Only the last one can have failed.
  var results: [TestResult] = []
  /// The presets that did not run, because an earlier one failed.
  var skipped: [String] = []
  /// The crash diagnostics, if a server terminated the process.
  var postMortem: PostMortem?
  /// Whether a web page shows the violation.
  var hasPage = false

  var finding: TestResult? { results.first { !$0.passed } }

  private static let caveat = """
    No violation was found in the covered schedules. Apart from their faults, messages arrive in order, and timers \
    expire only when none are in flight. A bug that needs a longer schedule, more servers or several kinds of fault \
    can still exist; see Notes/guides/search.md.
    """

  var text: String {
    let lesson = command.lesson
    let columns = terminal.reportColumns
    let heading =
      "Lesson \(lesson.number), \(lesson.title.lowercased()): \(command.source.description(for: lesson, own: own))"
    let presets = results.filter(\.passed).map { result in
      let title = "\(result.shortName): \(result.title)".wrapped(to: columns, after: "      ").trimmed
      return FittedReport.Element.text(
        "\(terminal.styled("ok", .green))    \(title)\n\(result.status.wrapped(to: columns, after: "      "))")
    }
    let conclusion = finding.map(elements(of:)) ?? [.text(Self.caveat.wrapped(to: columns))]
    let elements = [.text(heading.wrapped(to: columns)), .blank] + presets + [.blank] + conclusion
    // A shrunk schedule is shown in full, but the trace of a crash is not shrunk.
    return FittedReport(elements: elements, terminal: terminal).text(
      fitting: postMortem == nil ? .max : 40 + 4 * presets.count)
  }

  private func elements(of finding: TestResult) -> [FittedReport.Element] {
    let summary = FailureSummary(result: finding, postMortem: postMortem, terminal: terminal)
    let rest = skipped.isEmpty ? "" : " Not searched: \(skipped.joined(separator: ", "))."
    let status = finding.termination == nil ? finding.status : ""
    let hole = finding.verdict == .open ? finding.holes.min(by: OpenHole.precedes) : nil
    let next = hole.map { "The search reached an open hole, so this result says nothing yet. Fill hole \($0) first." }
    return summary.elements + [
      .blank, .text(next?.wrapped(to: terminal.reportColumns) ?? ""),
      .blank, .text((status + rest).wrapped(to: terminal.reportColumns)), .blank,
      .step("Replay", hasPage ? command.commandLine(for: finding.shortName) + " --play" : nil),
      .step("Browser", hasPage ? RunPage.command : nil),
    ]
  }

  /// The JSON output.
  struct Document: Encodable {
    struct Preset: Encodable {
      let preset: String
      let title: String
      let verdict: TestResult.Verdict
      /// What the preset covered, in words.
      let coverage: String
      let seconds: Double
      let failure: Failure?
      /// How a server terminated the process, if it did.
      let died: String?
    }

    let lesson: Int
    let presets: [Preset]
    let skipped: [String]
  }

  var document: Document {
    let presets = results.map {
      Document.Preset(
        preset: $0.shortName, title: $0.title, verdict: $0.verdict, coverage: $0.status, seconds: $0.seconds,
        failure: $0.shownFailure, died: $0.termination?.reason)
    }
    return Document(lesson: command.lesson.number, presets: presets, skipped: skipped)
  }
}
