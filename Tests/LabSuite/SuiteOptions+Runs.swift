import SuiteProtocol

extension SuiteOptions {
  /// The runs of a test that takes `count` seeds by default. A test with one seed is a script, and always uses seed 1.
  func runs(servers: Int, seeds count: Int) -> [Run] {
    if let onlyRun { return onlyRun.servers == servers ? [onlyRun] : [] }
    guard count > 1 else { return [Run(servers: servers, seed: 1)] }
    return (0..<UInt64(seeds ?? count)).map { Run(servers: servers, seed: (seedBase ?? 1) &+ $0) }
  }

  /// Extra runs for a test that has not yet observed what it must cover, such as a crash, which depends on the seed.
  func furtherRuns(after runs: [Run]) -> [Run] {
    guard playsWholeTests, runs.count > 1, let last = runs.last else { return [] }
    return (1...UInt64(4 * runs.count)).map { Run(servers: last.servers, seed: last.seed &+ $0) }
  }

  /// The option that makes `lab` build a lesson and its dependencies from the same sources as this process.
  func sourceOption(of lesson: Int) -> String {
    guard let mine else { return "" }
    guard mine.contains(lesson) else { return " --reference" }
    return lesson > 1 && (1..<lesson).allSatisfy(mine.contains) ? " --mine" : ""
  }

  /// Whether every test simulates all of its usual runs.
  var playsWholeTests: Bool { onlyRun == nil && seeds == nil }
}
