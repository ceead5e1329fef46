import Console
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
    (self.test, self.property, self.failing, self.seedCount) = (test, property, failing, seedCount)
  }

  private static func all(of bug: Bug, in result: TestResult) -> [KillingTest] {
    let failures = result.failures.filter { bug.isNamed(by: [$0.property]) }.map { failure in
      let section = failure.section.isEmpty ? "" : " (\(failure.section))"
      return KillingTest(
        test: result.test, property: failure.property + section, failing: failure.failing, seedCount: failure.played)
    }
    guard let termination = result.death, bug.isNamed(by: [termination.property]) else { return failures }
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

/// The outcome of running the suite on a bug.
enum BugVerdict: Equatable, Sendable {
  /// A test reported an expected rule. If all tests ran, `tests` is the number that failed.
  case caught(KillingTest, tests: Int?)
  /// Tests failed, but none of them reported an expected rule.
  case wrongRule(tests: Int, first: String, properties: [String])
  /// Tests failed, but not in the category of the bug.
  case miscategorized(expected: Failure.Category, found: [Failure.Category])
  /// A safety bug is caught only by a run that another seed base may not include.
  case dependsOnSeeds(test: String, Run?)
  case notCaught
  /// The edit is equivalent to correct code, for the given reason.
  case equivalent(String)
  /// The edit is marked as equivalent, but a test fails.
  case caughtThoughEquivalent(first: String)
  case doesNotCompile(String)

  /// Whether the outcome matches what the bug file expects.
  var isExpected: Bool {
    switch self {
    case .caught, .equivalent: true
    case .wrongRule, .miscategorized, .dependsOnSeeds, .notCaught, .caughtThoughEquivalent, .doesNotCompile: false
    }
  }

  /// Whether the bug is caught only on fewer than half of the seeds.
  var isRare: Bool {
    if case .caught(let best, _) = self { !best.isReliable } else { false }
  }

  /// Derives the verdict from the results of all tests, or of those that ran until it was settled.
  init(of bug: Bug, from results: [TestResult], isExhaustive: Bool) {
    let failing = results.filter { !$0.passed }
    if let reason = bug.equivalence {
      self = failing.first.map { .caughtThoughEquivalent(first: $0.test) } ?? .equivalent(reason)
    } else if let expected = bug.category, !failing.isEmpty, !bug.agrees(with: failing.flatMap(\.categories)) {
      self = .miscategorized(
        expected: expected, found: Failure.Category.allCases.filter(failing.flatMap(\.categories).contains))
    } else if let best = KillingTest(of: bug, in: failing) {
      self = .caught(best, tests: isExhaustive ? failing.count : nil)
    } else if let first = failing.first {
      var names: [String] = []
      for name in failing.flatMap(\.properties) where !names.contains(name) { names.append(name) }
      self = .wrongRule(tests: failing.count, first: first.test, properties: names)
    } else {
      self = .notCaught
    }
  }

  /// Derives the verdict on a safety bug that the scripts and fixed seeds did not settle, from results on all seeds.
  init(ofUnsettled bug: Bug, from results: [TestResult]) {
    self.init(of: bug, from: results, isExhaustive: false)
    guard isExpected, let unsafe = results.first(where: { $0.categories.contains(.safety) }) else { return }
    self = .dependsOnSeeds(test: unsafe.test, unsafe.failures.first { $0.category == .safety }?.run)
  }

  /// The test that catches the bug.
  var killingTest: String? {
    if case .caught(let best, _) = self { best.test } else { nil }
  }

  /// A one-line description.
  var text: String {
    switch self {
    case .caught(let best, let tests?): "caught by \(counted(tests, "test")), most reliably by \(best.text)"
    case .caught(let best, nil): "caught by \(best.text)"
    case .wrongRule(let tests, let first, let properties):
      "caught by \(counted(tests, "test")) (first: \(first)), but reported as \(properties.joined(separator: ", "))"
    case .miscategorized(let expected, let found):
      "a \(expected.rawValue) bug, but reported as \(found.map(\.rawValue).joined(separator: " and "))"
    case .dependsOnSeeds(let test, let run):
      "reported as unsafe only by the randomized test \(test)"
        + (run.map { ", with \(counted($0.servers, "server")) and seed \($0.seed)" } ?? "")
        + "; add a script or a fixed seed"
    case .notCaught: "NOT CAUGHT"
    case .equivalent(let reason): "equivalent to correct code: \(reason)"
    case .caughtThoughEquivalent(let first): "marked as equivalent to correct code, but \(first) fails"
    case .doesNotCompile: "does not compile"
    }
  }
}

extension Bug {
  /// Whether a failing test settles the verdict, so that the other tests need not be run.
  func isSettled(by result: TestResult) -> Bool {
    equivalence != nil || KillingTest(of: self, in: [result])?.isReliable == true && agrees(with: result.categories)
  }

  /// Whether these failures fit the bug's category. Only a safety bug may be reported as unsafe. A broken convention
  /// may also be reported as a lack of progress, if it stalls a script or misses a deadline.
  func agrees(with found: [Failure.Category]) -> Bool {
    guard let category else { return true }
    return found.contains(.safety) == (category == .safety) && (category == .convention || found.contains(category))
  }
}

/// The JSON output of `lab bugs` for one lesson.
struct BugsDocument: Encodable {
  struct Entry: Encodable {
    let id: String
    let name: String
    let category: Failure.Category?
    let right: Bool
    let verdict: String
    /// The test that catches the bug. It fails on `failing` of `played` seeds.
    let test: String?
    let failing: Int?
    let played: Int?

    init(_ bug: Bug, _ verdict: BugVerdict) {
      (id, name, right, self.verdict) = (bug.id, bug.name, verdict.isExpected, verdict.text)
      category = bug.category
      if case .caught(let best, _) = verdict {
        (test, failing, played) = (best.test, best.failing, best.seedCount)
      } else {
        (test, failing, played) = (nil, nil, nil)
      }
    }
  }

  let lesson: Int
  let bugs: [Entry]
  let caught: Int
  let of: Int
  /// The bugs that are caught on fewer than half of the seeds. Safety bugs are caught on a fixed one.
  let rare: [String]

  init(_ lesson: Lesson, _ verdicts: [(bug: Bug, verdict: BugVerdict)]) {
    self.lesson = lesson.number
    bugs = verdicts.map { Entry($0.bug, $0.verdict) }
    let nonEquivalent = verdicts.filter { $0.bug.equivalence == nil }
    caught = nonEquivalent.filter { $0.verdict.isExpected }.count
    of = nonEquivalent.count
    rare = verdicts.filter { $0.verdict.isRare && $0.bug.category != .safety }.map(\.bug.id)
  }
}
