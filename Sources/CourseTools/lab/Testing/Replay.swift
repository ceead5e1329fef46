import Console
import Course

/// The trace and verdict of a replayed run.
struct Replay: Encodable {
  let lesson: Int
  let test: String
  /// Nil if the test calls the student's code directly.
  let run: Run?
  let passed: Bool
  /// Whether the run failed for a reason other than an open hole.
  let breaksRule: Bool
  /// A header line of server names, followed by one line per event or effect.
  private(set) var trace: [String]
  /// The same run with one line per event.
  private var events: [Diagnosis.Event]
  /// What went wrong at the first moment of a run that did harm.
  private let lead: String?
  /// What the student's code printed in the run.
  let printed: [String]
  let verdict: String
  /// The location of the failed check, unless the verdict includes it.
  let check: String?
  let canShrink: Bool
  let hasTrapped: Bool
  /// Set if the trace shows a shrunk run.
  let shrinking: Shrinking?

  private enum CodingKeys: CodingKey {
    case lesson, test, run, passed, breaksRule, trace, printed, verdict
  }

  init(lesson: Lesson, result: TestResult, trace: [String], events: [Diagnosis.Event] = [], printed: [String] = []) {
    self.lesson = lesson.number
    test = result.test
    run = result.lastRun
    passed = result.passed
    breaksRule = result.verdict == .failed
    self.trace = trace
    // For a direct call, the failure report already includes the output.
    self.printed = run == nil ? [] : printed
    verdict = Self.verdict(on: result)
    check = run == nil || result.termination != nil ? nil : result.shownFailure?.check
    let diagnosis = result.termination == nil ? result.shownFailure?.diagnosis : nil
    canShrink = diagnosis?.canShrink ?? false
    hasTrapped = run != nil && result.termination?.kind == .trapped
    shrinking = diagnosis?.shrinking
    lead = diagnosis?.lead
    self.events = events
    if result.termination != nil, let last = events.lastIndex(where: { $0.number != nil }) {
      self.events[last].importance = .violation
    }
    for marked in diagnosis?.events.mostImportant(0) ?? [] where events.indices.contains(marked.position) {
      self.events[marked.position].importance = marked.importance
    }
  }

  /// The rows of all events, with the first moment of a harmful run explained below its event.
  func rows(on terminal: Terminal) -> [String] {
    let list = EventList(events: events, terminal: terminal)
    let first = events.first { $0.importance >= .lead }
    return events.flatMap { event in
      [list.text(of: event), event == first ? lead?.wrapped(to: terminal.reportColumns) : nil].compactMap(\.self)
    }
  }

  /// The JSON output, in which only `printed` contains the output of the student's code.
  var document: Replay {
    var document = self
    document.trace.removeAll(where: TraceFile.isOutput)
    return document
  }

  private static func verdict(on result: TestResult) -> String {
    let run = "The run" + (result.lastRun.map { " with \(counted($0.servers, "server")) and seed \($0.seed)" } ?? "")
    if let termination = result.termination { return "\(run) \(termination.reason) (during the last event above)" }
    guard let failure = result.shownFailure else { return "\(run) passed." }
    guard failure.run != nil else { return failure.report }
    if failure.isUnjudged { return "\(run) did not violate any invariant. \(failure.headline)" }
    let holes = "\(failure.holes.count == 1 ? "hole" : "holes") \(listed(failure.holes))"
    let caveat = failure.holes.isEmpty ? "" : " It had reached unfilled \(holes), which may be the cause."
    let event = failure.diagnosis?.events.last { $0.importance == .violation }?.number.map { " at event \($0)" } ?? ""
    return "\(run) failed: \(failure.property) (\(failure.section))\(event): \(failure.headline)\(caveat)"
  }
}
