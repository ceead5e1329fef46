import Foundation

/// Ranks functions by how well their coverage explains which tests fail (spectrum-based fault localization).
///
/// A function's score is the logarithm of its relative likelihood. The weights come from a logistic regression on known
/// bugs, and Notes/reference/benchmarks.md has the accuracy on other bugs.
package struct FaultLocator {
  private let map: CounterMap
  /// The counters that each failing test incremented in its failing runs, and those of each passing test.
  private let failingRuns: [Spectrum]
  private let passingRuns: [Spectrum]
  /// For each failing simulation, the functions that ran during its last event.
  private let lastEvents: [Set<SourceFunction>]
  /// The functions that the reported failure executed.
  private let reached: Set<SourceFunction>

  private struct Spectrum {
    let counters: Set<Int>
    let functions: Set<SourceFunction>
    let isDirect: Bool
  }

  private static let maxSuspects = 3
  /// The named functions must together be at least this likely, and each a tenth as likely as the first.
  private static let confidence = 0.6

  /// - Parameter focus: the test whose failure is reported. The suspects are meant to explain that one.
  package init(_ results: [TestResult], focus: TestResult, map: CounterMap) {
    func spectrum(_ counters: some Sequence<Int>, of result: TestResult) -> Spectrum {
      Spectrum(counters: Set(counters), functions: map.functions(of: counters), isDirect: result.kind == .direct)
    }
    // Randomized tests execute almost everything, so they count only if nothing else fails.
    let all = results.filter(\.isJudged)
    let failing = all.contains { $0.kind != .random } ? all.filter { $0.kind != .random } : all
    failingRuns = failing.map { spectrum($0.diagnoses.flatMap(\.executed), of: $0) }
    passingRuns = results.filter { $0.passed && $0.kind != .random }.map { spectrum($0.executed, of: $0) }
    lastEvents = failing.flatMap(\.diagnoses).filter { !$0.events.isEmpty }.map { map.functions(of: $0.executedLast) }
    let own = map.functions(of: focus.diagnoses.flatMap(\.executed))
    reached = own.isEmpty ? Set(failingRuns.flatMap(\.functions)) : own
    self.map = map
  }

  /// Returns up to three functions, the most suspicious first, or none if the evidence does not single any out.
  package func suspects(among isCandidate: (SourceFunction) -> Bool) -> [SourceFunction] {
    let branches = branchScores
    let ranked = reached.filter(isCandidate).map { (function: $0, score: score(of: $0) + 4 * branches[$0, default: 0]) }
      .sorted { ($1.score, $0.function.path, $0.function.line) < ($0.score, $1.function.path, $1.function.line) }
    guard let best = ranked.first?.score else { return [] }
    let odds = ranked.map { exp($0.score - best) }
    guard odds.prefix(Self.maxSuspects).reduce(0, +) >= Self.confidence * odds.reduce(0, +) else { return [] }
    return zip(ranked, odds).prefix(Self.maxSuspects).filter { $1 >= 0.1 }.map(\.0.function)
  }

  private func score(of function: SourceFunction) -> Double {
    let failed = failingRuns.filter { $0.functions.contains(function) }
    let passed = passingRuns.filter { $0.functions.contains(function) }
    var score = 4 * ochiai(failed: failed.count, passed: passed.count)
    // One bug must be executed by every test that it fails.
    if failed.count == failingRuns.count { score += 4.5 }
    score += 1.5 * Double(lastEvents.count { $0.contains(function) }) / Double(max(1, lastEvents.count))
    // Component tests check a function closely. If it has some and they all pass, the bug is probably elsewhere.
    if passed.contains(where: \.isDirect), !failed.contains(where: \.isDirect) { score -= 1.5 }
    return score
  }

  /// The score of each function's most suspicious branch.
  private var branchScores: [SourceFunction: Double] {
    var scores: [SourceFunction: Double] = [:]
    for counter in Set(failingRuns.flatMap(\.counters)) {
      guard let function = map.function(of: counter) else { continue }
      let score = ochiai(
        failed: failingRuns.count { $0.counters.contains(counter) },
        passed: passingRuns.count { $0.counters.contains(counter) })
      scores[function] = max(scores[function, default: 0], score)
    }
    return scores
  }

  /// The Ochiai coefficient. It is 1 for code that all failing tests execute and no passing test does.
  private func ochiai(failed: Int, passed: Int) -> Double {
    failed == 0 ? 0 : Double(failed) / Double(failingRuns.count * (failed + passed)).squareRoot()
  }
}

extension TestResult {
  /// The details of the failures that no open hole explains.
  fileprivate var diagnoses: [Diagnosis] { failures.filter(\.holes.isEmpty).compactMap(\.diagnosis) }
}
