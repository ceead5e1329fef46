import Console
import Course

/// Diagnostics from rerunning a test that crashed, hung or exited its process.
struct PostMortem: Equatable {
  /// The outcome of the rerun.
  enum RerunOutcome: Equatable {
    /// The process terminated again, after this trace. The trace is empty if the test calls the student's code
    /// directly.
    case terminated(trace: [String])
    /// The test ran to completion.
    case completed
  }

  let result: TestResult
  let lesson: Int
  let source: CodeSource
  let rerun: RerunOutcome
  /// The backtrace of the crash, if there is one.
  var stack = CallStack()
  /// The statement in the test that called the student's code.
  var testCall = TestCall()
  /// What the student's code printed after the last line of the trace.
  var printed: [String] = []
  /// The function that loops forever, if the coverage counters show it.
  var loop: CallStack.StackFrame?
  /// The open holes that the run had reached.
  var holes: [String] = []

  /// The location of the endless loop or the crash.
  var culprit: CallStack.StackFrame? { loop ?? stack.lessonFrame }

  /// The maximum number of trace lines and output lines to show.
  private static let maxTraceLines = 25
  private static let maxPrintedLines = 12

  /// The text output.
  var text: String { ([headline] + caveat + details).joined(separator: "\n\n") }

  /// The short form of the text output.
  func elements(columns: Int) -> [FittedReport.Element] {
    let opening: [FittedReport.Element] = ([headline] + caveat).map { .text($0.wrapped(to: columns)) } + [.blank]
    guard case .terminated(let trace) = rerun else { return opening + [.text(details.joined().wrapped(to: columns))] }
    let events = trace.dropFirst().map { $0.shortened(to: columns) }
    let list = FittedReport.Element.events { limit in
      let lines = trace.prefix(1) + events.suffix(1 + limit)
      return (["The run stopped during the last of these events:"] + lines).joined(separator: "\n")
    }
    return opening + location.map { .text($0.replacing("\n\n", with: "\n")) } + [
      .blank, events.isEmpty ? .text("") : list, .text(output.joined(), .printed),
    ]
  }

  private var headline: String {
    let run = result.lastRun.map { " with \(counted($0.servers, "server")) and seed \($0.seed)" } ?? ""
    return "The run\(run) \(result.termination?.reason ?? "")"
  }

  private var caveat: [String] {
    guard !holes.isEmpty else { return result.scriptedInput.map { [$0] } ?? [] }
    return ["It had reached unfilled \(holes.count == 1 ? "hole" : "holes") \(listed(holes)), which may be the cause."]
  }

  private var details: [String] {
    switch rerun {
    case .completed where result.termination?.kind == .timedOut || result.termination?.kind == .memory:
      ["The same run finished when it was repeated. The code is close to that limit, or is not deterministic."]
    case .completed:
      [
        "The same run finished normally when it was repeated, so the code is not deterministic. Check whether it"
          + " depends on a clock, random numbers, or the iteration order of a Set or Dictionary."
      ]
    case .terminated(let trace):
      location + (result.lastRun == nil ? [] : traceText(trace)) + output + replay
    }
  }

  /// The location of the crash and, for a direct call, the statement in the test that caused it.
  private var location: [String] {
    guard let frame = culprit else { return [] }
    let location = "\(loop == nil ? "Location:" : "The endless loop is in") \(frame.function) at \(frame.location)"
    guard result.lastRun == nil, let test = stack.testFrame else { return [location] }
    return ["\(location)\nCalled from the test at \(test.location):\n\n\(testCall.text)"]
  }

  private var output: [String] {
    printed.isEmpty
      ? [] : ["Your code printed:\n" + printed.suffix(Self.maxPrintedLines).map { "  \($0)" }.joined(separator: "\n")]
  }

  /// The last events of the trace, under its header line of server names.
  private func traceText(_ trace: [String]) -> [String] {
    let events = trace.dropFirst()
    guard let names = trace.first, let last = events.last else {
      return ["The run stopped before its first event."]
    }
    let shown = events.suffix(Self.maxTraceLines).map { "  \($0)" }
    let omitted = events.count > shown.count ? ["  … \(events.count - shown.count) earlier lines omitted"] : []
    return [
      "The last events were:\n\n" + (["  \(names)"] + omitted + shown).joined(separator: "\n"),
      "The run stopped during this event:\n\n  \(last)",
    ]
  }

  private var replay: [String] {
    guard let run = result.lastRun else { return [] }
    let command = run.replayCommand(lesson: lesson, test: result.test, sourceOption: source.option)
    return ["To replay this run:\n\n  \(command)"]
  }
}
