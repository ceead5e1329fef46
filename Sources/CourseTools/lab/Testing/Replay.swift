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
  /// A header line of server names, followed by one line per event.
  private(set) var trace: [String]
  /// What the student's code printed in the run.
  let printed: [String]
  let verdict: String
  /// The location of the failed check, unless the verdict includes it.
  let check: String?
  let canShrink: Bool
  /// Set if the trace shows a shrunk run.
  let shrinking: Shrinking?

  private enum CodingKeys: CodingKey {
    case lesson, test, run, passed, breaksRule, trace, printed, verdict
  }

  init(lesson: Lesson, result: TestResult, trace: [String], printed: [String] = []) {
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
    shrinking = diagnosis?.shrinking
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
    return "\(run) failed: \(failure.property) (\(failure.section)): \(failure.headline)\(caveat)"
  }
}
