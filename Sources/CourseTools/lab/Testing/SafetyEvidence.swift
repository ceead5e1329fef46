import Console
import Course

/// The failure that best shows why a lab is unsafe or its mark is capped.
///
/// The reported test is chosen to locate the bug, and often shows only that a component returned a wrong value.
struct SafetyEvidence {
  let result: TestResult
  /// Nil if the test terminated its process.
  let failure: Failure?

  /// Selects the failure. `reported` wins a tie, because one failure is less to read than two.
  init?(of grade: Grade, preferring reported: TestResult?) {
    let capping = grade.mark?.cappingTests.map(\.name) ?? grade.results.filter { $0.violation == .safety }.map(\.test)
    let results = grade.results.map { $0.test == reported?.test ? reported ?? $0 : $0 }
    let candidates = results.filter { capping.contains($0.test) }.compactMap { SafetyEvidence(in: $0) }
    guard let best = candidates.min(by: { $0.precedes($1) }) else { return nil }
    self = candidates.first { $0.result.test == reported?.test && $0.directness == best.directness } ?? best
  }

  private init?(in result: TestResult) {
    let unsafe = result.failures.filter { failure in
      if result.violation == .safety { return failure.category == .safety }
      return result.termination == nil && failure.inconclusive == .hole && failure.holes == result.limitingHoles
    }
    // Several scenarios of a test can have the same run, and its replay shows only one of their failures.
    let replayable = unsafe.filter { failure in
      var replay = result
      replay.failures.removeAll { $0.run != failure.run }
      return replay.shownFailure == failure
    }
    let candidates = replayable.isEmpty ? unsafe : replayable
    let best = candidates.map { SafetyEvidence(result: result, failure: $0) }.min { $0.precedes($1) }
    guard best != nil || result.termination != nil else { return nil }
    self.init(result: result, failure: best?.failure)
  }

  private init(result: TestResult, failure: Failure?) {
    self.result = result
    self.failure = failure
  }

  private var run: Run? { failure.map(\.run) ?? result.lastRun }

  /// Lower for a simulated run that has events to show.
  private var directness: Int { run == nil ? 2 : failure?.diagnosis?.events.isEmpty == true ? 1 : 0 }

  private func precedes(_ other: SafetyEvidence) -> Bool {
    (directness, failure?.events ?? 0) < (other.directness, other.failure?.events ?? 0)
  }

  /// Whether the report of a test already shows this failure.
  func isShown(by reported: TestResult?) -> Bool {
    reported?.test == result.test && failure == (result.termination == nil ? reported?.shownFailure : nil)
  }

  /// What happened in the run, in about `length` characters.
  func sentence(within length: Int) -> String {
    guard let failure else { return "Crash: The run \(result.termination?.reason ?? "")".shortened(to: length) }
    return Self.abridged("\(failure.category == .safety ? "Harm" : "Unsafe run"): \(failure.headline)", to: length)
  }

  /// The command that repeats the run, or the whole test if it simulates nothing.
  func command(lesson: Int, seedOptions: String, source: CodeSource) -> String {
    guard let replay = run?.replayCommand(lesson: lesson, test: result.test, sourceOption: source.option) else {
      return "Rerun:   swift run lab test \(lesson) --only \(result.test.shellWord)\(seedOptions)\(source.option)"
    }
    // A shrunk run has other calls and indexes than the sentence.
    let wouldShrink = failure?.diagnosis?.canShrink == true && failure?.diagnosis?.shrinking == nil
    return "Replay:  \(replay)\(wouldShrink ? " --original" : "")"
  }

  /// Omits words from the middle. A message begins with the situation, and ends with the wrong result.
  private static func abridged(_ text: String, to length: Int) -> String {
    guard text.count > length else { return text }
    let start = text.prefix(length / 2).split(separator: " ").dropLast()
    let end = text.suffix(length / 2).split(separator: " ").dropFirst()
    return (start + ["…"] + end).joined(separator: " ")
  }
}
