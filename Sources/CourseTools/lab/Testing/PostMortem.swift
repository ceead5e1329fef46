import Console
import Course

/// Diagnostics from rerunning a test that crashed, hung or exited its process.
struct PostMortem: Equatable {
  /// The outcome of the rerun.
  enum RerunOutcome: Equatable {
    /// The process terminated again, during the last of these events. There are none if the test calls the student's
    /// code directly.
    case terminated(events: [Diagnosis.Event])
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

  /// The location of the endless loop or the crash. The simulator is on every stack, so its frames show nothing.
  var culprit: CallStack.StackFrame? {
    loop ?? stack.lessonFrame.flatMap { $0.path.hasPrefix("Sources/Simulation/") ? nil : $0 }
  }

  /// The maximum number of events and output lines to show.
  private static let maxEvents = 25
  private static let maxPrintedLines = 12

  /// The text output.
  func text(on terminal: Terminal) -> String {
    let replay = result.lastRun?.replayCommand(lesson: lesson, test: result.test, sourceOption: source.option)
    let elements = elements(on: terminal) + [.blank, .step("Replay", rerun == .completed ? nil : replay)]
    return FittedReport(elements: elements, terminal: terminal).text(fitting: .max)
  }

  /// The text output, for a report that has to fit the screen.
  func elements(on terminal: Terminal) -> [FittedReport.Element] {
    let columns = terminal.reportColumns
    let opening: [FittedReport.Element] = ([headline] + caveat).map { .text($0.wrapped(to: columns)) } + [.blank]
    guard case .terminated(var events) = rerun else { return opening + [.text(completion.wrapped(to: columns))] }
    events = events.dropLast(Self.maxEvents).filter { $0.importance == .lead } + events.suffix(Self.maxEvents)
    if let last = events.lastIndex(where: { $0.number != nil }) { events[last].importance = .violation }
    let list = EventList(events: events, terminal: terminal).element(below: "The run stopped during the event at !")
    return opening + [.text(location), .blank, list, .text(output, .printed)]
  }

  private var headline: String {
    let run = result.lastRun.map { " with \(counted($0.servers, "server")) and seed \($0.seed)" } ?? ""
    return "The run\(run) \(result.termination?.reason ?? "")"
  }

  private var caveat: [String] {
    guard !holes.isEmpty else { return result.scriptedInput.map { [$0] } ?? [] }
    return ["It had reached unfilled \(holes.count == 1 ? "hole" : "holes") \(listed(holes)), which may be the cause."]
  }

  /// What it means that the rerun finished.
  private var completion: String {
    if result.termination?.kind == .timedOut || result.termination?.kind == .memory {
      return "The same run finished when it was repeated. The code is close to that limit, or is not deterministic."
    }
    return "The same run finished normally when it was repeated, so the code is not deterministic. Check whether it"
      + " depends on a clock, random numbers, or the iteration order of a Set or Dictionary."
  }

  /// The location of the crash and, for a direct call, the statement in the test that caused it.
  private var location: String {
    guard let frame = culprit else { return "" }
    let location = "\(loop == nil ? "Location:" : "The endless loop is in") \(frame.function) at \(frame.location)"
    guard result.lastRun == nil, let test = stack.testFrame else { return location }
    return "\(location)\nCalled from the test at \(test.location):\n\(testCall.text)"
  }

  private var output: String {
    FailureSummary.block("Your code printed:", printed.suffix(Self.maxPrintedLines).joined(separator: "\n"))
  }
}
