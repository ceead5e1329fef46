import Console
import Course
import KnownBugs

/// `lab bugs --shrink` and `--search`: measures shrinking and search on the known bugs.
struct BugSurvey {
  enum Metric: String, CaseIterable {
    case shrink = "--shrink"
    case search = "--search"
  }

  let metric: Metric
  let request: BugsRequest
  let context: Context

  private var terminal: Terminal { context.terminal }

  /// What happened to one bug. A line is printed for it unless `text` is empty.
  private struct Observation: Sendable {
    var text = ""
    var isFound = false
    /// The lengths of its failing runs after shrinking. A run that cannot be shrunk keeps its length.
    var lengths: [Shrinking] = []
  }

  func run() throws -> Bool {
    let lessons = request.lessons.filter { metric != .search || $0.tools.contains(.search) }
    guard !lessons.isEmpty else { throw CommandError.usage("this lesson has no search presets") }
    let all = try lessons.flatMap(survey)
    switch metric {
    case .search:
      try terminal.printLine(
        "\nThe search finds \(all.count(where: \.isFound)) of \(counted(all.count, "safety bug")).")
    case .shrink: try terminal.printLine("\n" + Self.summary(of: all.flatMap(\.lengths)))
    }
    return true
  }

  private func survey(_ lesson: Lesson) throws -> [Observation] {
    let zoo = Zoo(lesson: lesson, checkout: context.checkout)
    let selected: [Bug] = try request.selected(from: try zoo.entries(), of: lesson).map { try $0.bug.get() }
    let bugs = selected.filter(isSurveyed)
    terminal.printStatus("Building the package for lesson \(lesson.number) …")
    let baseline = try BaselineBuild(zoo, isSearch: metric == .search, on: terminal)
    let runners = try baseline.runners(request.jobs, terminal)
    let queue = WorkQueue<Bug, Observation>(bugs) { bug, observation in
      if !observation.text.isEmpty {
        try terminal.printLine("\(lesson.number) \(bug.id.padded(to: 4))  \(observation.text)")
      }
    }
    return try queue.run(with: runners) { runner, bug in
      let scope = metric == .search ? BugRunner.TestScope.untilSettled : .allRandom
      switch try runner.runTests(try zoo.edited(bug), on: scope, until: { _ in true }) {
      case .doesNotCompile(let output): throw CommandError.failed("\(bug.id) does not compile:\n\(output)")
      case .completed(let results):
        return metric == .search ? Self.finding(in: results) : try Self.shrink(results, with: runner.suiteRunner())
      }
    }
  }

  private func isSurveyed(_ bug: Bug) -> Bool {
    guard bug.equivalence == nil, bug.componentOnlyReason == nil else { return false }
    return metric == .shrink || bug.limitsMark
  }

  private static func finding(in results: [TestResult]) -> Observation {
    guard let result = results.first(where: { !$0.passed }) else { return Observation(text: "not found") }
    return Observation(text: "\(result.shortName): \(result.properties[0])", isFound: true)
  }

  /// Shrinks the shortest and the longest of the runs that the failing tests would report.
  private static func shrink(_ results: [TestResult], with runner: SuiteRunner) throws -> Observation {
    let candidates = results.filter { $0.termination == nil && $0.shownFailure?.diagnosis?.canShrink == true }
      .sorted { $0.shownFailure?.events ?? 0 < $1.shownFailure?.events ?? 0 }
    var observation = Observation()
    var parts = [String]()
    for result in candidates.prefix(1) + candidates.dropFirst().suffix(1) {
      let events = result.shownFailure?.events ?? 0
      let start = ContinuousClock.now
      let lengths = try runner.shrinking(result)?.shownFailure?.diagnosis?.shrinking
      let seconds = (ContinuousClock.now - start) / .seconds(1)
      observation.lengths.append(lengths ?? Shrinking(from: events, to: events))
      let outcome = lengths.map { "\($0.from) → \($0.to)" } ?? "\(events), not shrunk"
      parts.append("\(result.test) \(outcome) (\(seconds.twoDecimals) s)")
    }
    observation.text = parts.joined(separator: ", ")
    return observation
  }

  static func summary(of lengths: [Shrinking]) -> String {
    guard !lengths.isEmpty else { return "No randomized test found a violation that can be shrunk." }
    func percentiles(_ values: [Int]) -> String {
      let sorted = values.sorted()
      return "median \(sorted[sorted.count / 2]), 90th percentile \(sorted[sorted.count * 9 / 10])"
    }
    return "Events in \(counted(lengths.count, "run")): \(percentiles(lengths.map(\.from))) before shrinking, and"
      + " \(percentiles(lengths.map(\.to))) after."
  }
}
