/// The student's functions that one failing run executed, and the evidence against each.
struct FailingRun {
  private let test: SuiteCoverage.Test
  private let coverage: SuiteCoverage
  private let functions: [SourceFunction]
  /// The counters of each step in which one of the functions ran, latest first; see `Diagnosis.steps`.
  private let steps: [Set<Int>]

  init(_ test: SuiteCoverage.Test, in coverage: SuiteCoverage) {
    self.test = test
    self.coverage = coverage
    functions = test.branches.keys.sorted { ($0.path, $0.line) < ($1.path, $1.line) }
    let counters = Set(test.branches.values.joined())
    let diagnosis = test.result.shownFailure?.diagnosis
    let all = diagnosis.map { $0.steps ?? [$0.executedLast, $0.executed] } ?? []
    steps = all.map(counters.intersection).filter { !$0.isEmpty }
  }

  /// - Parameter isWholeSuite: whether all tests ran. Otherwise, only the run itself is evidence.
  func suspects(isWholeSuite: Bool) -> Suspects {
    // Ties go to the latest call, and then to the outermost one.
    let ranked = functions.map { function in
      let callerCount = functions.count { $0 != function && $0.calls(function) }
      return (function: function, rank: (age(of: function), callerCount))
    }
    var elimination = Elimination(ranked.sorted { $0.rank < $1.rank }.map(\.function))
    guard test.result.kind == .direct else {
      if isWholeSuite { narrowSimulation(&elimination) }
      return elimination.suspects { _ in !functions.contains(where: failsAlone) }
    }
    // The check made its first call to one function, and got a wrong result.
    let called = functions.filter { age(of: $0) == 0 }
    if called.count == 1 { elimination.keep { age(of: $0) == 0 && firstSteps(of: $0).max() == 0 } }
    if isWholeSuite { narrowComponentTest(&elimination) }
    return elimination.suspects(adding: called.contains)
  }

  /// A check often only observes the state that an earlier call left, or the result of a nested call.
  private func narrowComponentTest(_ elimination: inout Elimination) {
    elimination.keep { age(of: $0) < 3 }
    // Prefer branches that few or no passing tests cover.
    elimination.keep { branches(of: $0).contains { coverage.tally(of: $0).passed == 0 } }
    elimination.keepHighest(within: 0.5) { highest(in: $0) { 1 / Double(1 + coverage.componentTally(of: $0).passed) } }
    // A failure that executes only some of the same functions probably has the same cause.
    let simpler = coverage.failures.filter { !$0.isEmpty && $0.isSubset(of: functions) }
    elimination.keep { function in simpler.allSatisfy { $0.contains(function) } }
    // A suite is about the functions that it is the first to execute.
    let earlier = coverage.tests.prefix { $0.result.suiteName != test.result.suiteName }
    elimination.keep { function in earlier.allSatisfy { $0.branches[function] == nil } }
    // The earlier checks passed, so prefer a branch that they did not take.
    elimination.keep { firstSteps(of: $0).contains(0) }
  }

  /// A simulation executes most functions, and the rule may be violated long after the faulty one ran.
  private func narrowSimulation(_ elimination: inout Elimination) {
    elimination.keep(failsAlone)
    // Clear the functions whose component tests pass, and those that many other runs call without failing.
    elimination.keepHighest(within: 0.8) { highest(in: $0) { coverage.componentTally(of: $0).failureRate } }
    elimination.keepHighest(within: 0.5) { branches(of: $0).min().map(coverage.tally)?.failureRate ?? 0 }
    // Prefer the last two events, and then the latest branch that the run had not taken before.
    elimination.keep { age(of: $0) < 2 }
    elimination.keepHighest(within: 1) { 1 / Double(1 + (firstSteps(of: $0).min() ?? 0)) }
    elimination.keepHighest(within: 0.9) { highest(in: $0) { coverage.tally(of: $0).failureRate } }
  }

  /// Whether a test fails without executing any other of the student's functions, which proves this one wrong.
  private func failsAlone(_ function: SourceFunction) -> Bool {
    coverage.tests.contains { !$0.result.passed && $0.branches.count == 1 && $0.branches[function] != nil }
  }

  private func branches(of function: SourceFunction) -> [Int] { test.branches[function] ?? [] }

  private func highest(in function: SourceFunction, _ score: (_ branch: Int) -> Double) -> Double {
    branches(of: function).map(score).max() ?? 0
  }

  /// The number of steps since the function last ran.
  private func age(of function: SourceFunction) -> Int {
    steps.firstIndex { !$0.isDisjoint(with: branches(of: function)) } ?? steps.count
  }

  /// For each of the function's branches, the number of steps since it first ran.
  private func firstSteps(of function: SourceFunction) -> [Int] {
    branches(of: function).compactMap { branch in steps.lastIndex { $0.contains(branch) } }
  }
}
