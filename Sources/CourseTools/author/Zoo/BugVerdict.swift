import Console
import Course
import KnownBugs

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
    } else if let expected = bug.category, !failing.isEmpty, !bug.agrees(with: failing) {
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
    guard isExpected, let unsafe = results.first(where: { bug.agrees(with: [$0]) }) else { return }
    self = .dependsOnSeeds(test: unsafe.test, unsafe.failures.first { $0.category == bug.category }?.run)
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
    equivalence != nil || KillingTest(of: self, in: [result])?.isReliable == true && agrees(with: [result])
  }

  /// Whether these results fit the bug's category. Only a safety bug may do harm, and only a bug in a rule may break
  /// one without harm. The other two categories both cost points: a stall may also end a script, and a broken
  /// convention may miss a deadline.
  func agrees(with results: [TestResult]) -> Bool {
    let found = results.flatMap(\.failures).map(\.category)
    switch category {
    case nil: return true
    case .safety: return results.contains(where: \.hasCounterexample)
    case .rule: return found.contains(.rule) && !found.contains(.safety)
    case .progress, .convention: return !found.contains(.safety) && !found.contains(.rule)
    }
  }

  /// Whether the bug must be caught whatever the seed base is, because it limits the mark.
  var limitsMark: Bool { category == .safety || category == .rule }
}

extension TestResult {
  /// Whether an honest run ended in harm, a trap or a hang.
  fileprivate var hasCounterexample: Bool { categories.contains(.safety) || inconclusive == .crash }
}
