/// Which branches of the student's functions each test executed.
struct SuiteCoverage {
  /// A test that passed, or the reported run of one that failed.
  struct Test {
    let result: TestResult
    /// The coverage counters of the branches that ran, by function.
    let branches: [SourceFunction: [Int]]
  }

  /// The number of tests that executed a branch.
  struct Tally {
    var passed = 0
    var failed = 0

    /// The share of them that failed, smoothed so that a branch without tests is neither suspect nor cleared.
    var failureRate: Double { (Double(failed) + 0.5) / Double(failed + passed + 1) }
  }

  /// The tests, in the order of the lesson.
  private(set) var tests: [Test] = []
  private var all: [Int: Tally] = [:]
  private var components: [Int: Tally] = [:]

  /// - Parameter functions: the function of each counter, for the student's functions only.
  init(_ results: [TestResult], functions: [Int: SourceFunction]) {
    // A randomized test that passes has executed almost everything, which clears nothing.
    for result in results where result.passed ? result.kind != .random : result.hasConclusiveFailure {
      var branches: [SourceFunction: [Int]] = [:]
      let executed = result.passed ? result.executed : Set(result.shownFailure?.diagnosis?.executed ?? [])
      for counter in executed {
        guard let function = functions[counter] else { continue }
        branches[function, default: []].append(counter)
        let outcome: WritableKeyPath<Tally, Int> = result.passed ? \.passed : \.failed
        all[counter, default: Tally()][keyPath: outcome] += 1
        if result.kind == .direct { components[counter, default: Tally()][keyPath: outcome] += 1 }
      }
      tests.append(Test(result: result, branches: branches))
    }
  }

  /// The functions that each failing run executed.
  var failures: [Set<SourceFunction>] { tests.filter { !$0.result.passed }.map { Set($0.branches.keys) } }

  func tally(of counter: Int) -> Tally { all[counter] ?? Tally() }

  func componentTally(of counter: Int) -> Tally { components[counter] ?? Tally() }
}
