import SuiteProtocol

extension TestResult {
  /// Builds the results from one process's events, in the order in which the tests started.
  ///
  /// A test starts and ends once for each of its cases. A test that started but did not end was running when the
  /// process terminated, and is assigned `cause`.
  static func results(from events: [SuiteEvent], cause: Termination?) -> [TestResult] {
    var order: [String] = []
    var results: [String: TestResult] = [:]
    var open: [String: Int] = [:]
    for event in events {
      let test = event.test
      switch event.payload {
      case .began(let title, let points, let section, let location):
        if results[test] == nil {
          order.append(test)
          results[test] = TestResult(test: test, title: title, points: points, section: section, place: location)
        }
        open[test, default: 0] += 1
      case .run(let run):
        results[test]?.lastRun = run.isSimulated ? run : nil
        results[test]?.scriptedInput = nil
        if run.isSimulated { results[test]?.sizes.insert(run.servers) }
      case .simulated(let seeds, let digest):
        if seeds > results[test]?.seeds ?? 0 { results[test]?.seeds = seeds }
        results[test]?.digests.append(digest)
      case .scriptedInput(let text): results[test]?.scriptedInput = text
      case .printed(let text): results[test]?.printed = text
      case .failed(let failure): results[test]?.failures.append(failure)
      case .spinning(let counters): results[test]?.spinning = counters
      case .status(let text): results[test]?.status = text
      case .stopped(let termination): results[test]?.termination = termination
      case .ended(let seconds):
        results[test]?.seconds += seconds
        open[test, default: 0] -= 1
      }
    }
    for (test, count) in open where count > 0 && results[test]?.termination == nil {
      results[test]?.termination = cause
    }
    for test in order { results[test]?.digests.sort() }
    return order.compactMap { results[$0] }
  }
}
