import Console
import Course

/// The run that caps a mark although it shows no harm: it crashed, or it was unsafe but reached an open hole.
struct CapEvidence {
  let result: TestResult
  /// Nil if the test terminated its process.
  let failure: Failure?

  /// Selects the run. That of `reported` is preferred, because one failure is less to read than two.
  init?(of grade: Grade, preferring reported: TestResult?) {
    let names = grade.mark?.cappingTests.map(\.name) ?? []
    let capping = grade.results.filter { names.contains($0.test) }
    guard let result = capping.first(where: { $0.test == reported?.test }) ?? capping.min(by: { $0.rank < $1.rank })
    else { return nil }
    self.result = result
    let unsafe = result.failures.filter { $0.inconclusive == .hole && $0.holes == result.limitingHoles }
    failure = result.termination == nil ? unsafe.first { $0 == result.shownFailure } ?? unsafe.first : nil
  }

  /// What happened in the run.
  var sentence: String {
    if let failure { return "Unsafe run: \(failure.headline)" }
    return "\(result.termination?.kind == .timedOut ? "Hang" : "Crash"): The run \(result.termination?.reason ?? "")"
  }

  var run: Run? { failure.map(\.run) ?? result.lastRun }
}
