import Course
import KnownBugs

/// The test that catches a bug most reliably: it reports an expected rule on the largest share of its seeds.
struct KillingTest: Equatable, Sendable {
  let test: String
  /// The reported rule, with its section in the paper.
  let property: String
  /// The test fails on `failing` of `seedCount` seeds. A scripted test counts as one seed.
  let failing: Int
  let seedCount: Int

  /// Whether the test fails on at least half of its seeds.
  var isReliable: Bool { 2 * failing >= seedCount }

  /// Finds the most reliable test in the results; nil if no test reports one of the bug's rules.
  init?(of bug: Bug, in results: [TestResult]) {
    let candidates = results.flatMap { Self.all(of: bug, in: $0) }
    guard var best = candidates.first else { return nil }
    for candidate in candidates where candidate.failing * best.seedCount > best.failing * candidate.seedCount {
      best = candidate
    }
    self = best
  }

  private init(test: String, property: String, failing: Int, seedCount: Int) {
    self.test = test
    self.property = property
    self.failing = failing
    self.seedCount = seedCount
  }

  private static func all(of bug: Bug, in result: TestResult) -> [KillingTest] {
    let failures = result.failures.filter { bug.isNamed(by: $0.properties) }.map { failure in
      let section = failure.section.isEmpty ? "" : " (\(failure.section))"
      return KillingTest(
        test: result.test, property: failure.property + section, failing: failure.failing, seedCount: failure.seedCount)
    }
    guard let termination = result.termination, bug.isNamed(by: [termination.property]) else { return failures }
    // The process terminates on the first failing seed. Seeds start at 1.
    let seedCount = result.lastRun.map { Int(clamping: max(1, $0.seed)) } ?? 1
    return failures + [KillingTest(test: result.test, property: termination.property, failing: 1, seedCount: seedCount)]
  }

  /// A description such as `Votes/late: Election Safety (§5.2), on 3 of 7 seeds`.
  var text: String {
    let seeds = failing < seedCount ? ", on \(failing) of \(seedCount) seeds" : ""
    return "\(test): \(property)\(seeds)"
  }
}
