// Results consist of the protocol's `Run`, `Failure` and `Termination`, so clients of this module get those types too.
@_exported import SuiteProtocol

/// The result of one test.
package struct TestResult: Codable, Equatable, Sendable {
  /// The name of the test, as in `FirstLeader/isElected`.
  package let test: String
  package let title: String
  /// The maximum number of points.
  package var points: Int
  package let section: String
  /// The file and the line in which it is declared, as in `Votes.swift:33`.
  package var place: String?
  package var seconds = 0.0
  package var failures: [Failure] = []
  /// The run that began last.
  package var lastRun: Run?
  /// The cluster sizes with which the test ran.
  package var sizes: Set<Int> = []
  /// The number of seeds: 1 for a scripted test, and 0 if the test simulates nothing or did not finish.
  package var seeds = 0
  /// The sorted digests of the test's runs, one per case. Repeating the runs gives the same digests.
  package var digests: [String] = []
  /// The last output of the code under test in one of the runs.
  package var printed = ""
  /// The reason why the test did not finish, if any.
  package var termination: Termination?
  /// Explains the input of the last run, if the test wrote some of it.
  package var scriptedInput: String?
  /// The coverage counters that were still increasing when the test ran out of time or memory.
  package var spinning: [Int] = []
  /// The test's latest status line. For a search, it describes what was covered.
  package var status = ""

  /// The suite that the test belongs to.
  package var suiteName: String { String(test.prefix { $0 != "/" }) }

  /// The test's own name within its suite.
  package var shortName: String { String(test.dropFirst(suiteName.count + 1)) }

  /// The way in which a test exercises the code.
  package enum Kind: String, Sendable {
    /// The test calls the student's functions directly.
    case direct
    /// The test simulates a scripted run, which is the same every time.
    case script
    /// The test simulates randomized runs.
    case random
  }

  /// The kind of test, as inferred from its runs.
  package var kind: Kind {
    if sizes.isEmpty { return .direct }
    return seeds > 1 ? .random : .script
  }

  package var passed: Bool { failures.isEmpty && termination == nil }

  /// The outcome of a test.
  package enum Verdict: String, Encodable {
    case passed, failed
    /// The test reached an open hole and cannot be judged yet.
    case open
  }

  package var verdict: Verdict {
    if passed { return .passed }
    return hasConclusiveFailure || termination != nil ? .failed : .open
  }

  /// The points that it earns.
  package var earned: Int { passed ? points : 0 }

  /// A one-line description of the failure.
  package var headline: String? { shownFailure?.headline ?? termination?.reason }

  /// The title of the failed check, if it has its own, or else of the test.
  package var shownTitle: String { shownFailure?.title ?? title }

  /// Whether its shown failure is harm.
  package var showsHarm: Bool { termination == nil && shownFailure?.category == .safety }

  /// The holes that its failing runs reached.
  package var holes: Set<String> { Set(failures.flatMap(\.holes)) }

  /// Whether a trap or a hang ended an honest run. That caps the mark, as a forged result does.
  var hasCrashed: Bool { termination.map { $0.kind == .forged || scriptedInput == nil && lastRun != nil } ?? false }

  /// The categories of its termination. A component test that did not finish might have found a broken rule.
  var terminationCategories: [Failure.Category] {
    guard termination != nil else { return [] }
    return hasCrashed ? [.progress] : scriptedInput == nil ? [.rule, .progress] : [.convention]
  }

  /// The categories of its failures.
  package var categories: [Failure.Category] {
    failures.flatMap { [$0.category, $0.stalled == true ? .progress : nil] }.compactMap(\.self) + terminationCategories
  }

  /// The category of its most severe failure; nil if it passed.
  package var category: Failure.Category? { Failure.Category.allCases.first(where: categories.contains) }

  /// The names of the rules that were broken.
  package var properties: [String] { failures.flatMap(\.properties) + (termination.map { [$0.property] } ?? []) }
}

extension Failure {
  /// The names of the rules that the run broke, in order.
  package var properties: [String] { [brokenRule, property].compactMap(\.self) }
}

extension Termination {
  /// The rule name under which known bugs list this kind of termination.
  package var property: String {
    switch kind {
    case .trapped: "Trap"
    case .exited: "Exit"
    case .timedOut, .resourceLimit: "Termination"
    case .memory: "Memory"
    case .forged: "Forgery"
    }
  }
}

extension [TestResult] {
  /// The failed test to report, given results in the order of the lesson; nil if every test has passed or is open.
  ///
  /// Component tests follow the order of the holes, so the first one that fails depends on the least untested code.
  package var reportedFailure: TestResult? {
    let failed = filter { $0.verdict == .failed }
    return failed.first { $0.kind == .direct } ?? failed.min { $0.rank < $1.rank }
  }
}

extension Lesson {
  /// The results of its tests in the order of its suites.
  package func inOrder(_ results: [TestResult]) -> [TestResult] {
    let keyed = results.enumerated().map { position, result in
      (sortKey: (index(ofSuite: result.suiteName), position), result: result)
    }
    return keyed.sorted { $0.sortKey < $1.sortKey }.map(\.result)
  }
}
