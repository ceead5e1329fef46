import SuiteProtocol

extension SuiteOptions {
  /// The runs of a test that takes `count` seeds by default. A test with one seed is fully scripted, and always uses
  /// seed 1.
  func runs(servers: Int, seeds count: Int, fixedSeeds: [UInt64] = []) -> [Run] {
    if let onlyRun { return onlyRun.servers == servers ? [onlyRun] : [] }
    guard count != 1 else { return [Run(servers: servers, seed: 1)] }
    let varying = onlyFixedSeeds == true || count == 0 ? [] : (0..<UInt64(seeds ?? count)).map { (seedBase ?? 1) &+ $0 }
    return (fixedSeeds.filter { !varying.contains($0) } + varying).map { Run(servers: servers, seed: $0) }
  }

  /// Extra runs for a test that has not yet observed what it must cover, such as a crash, which depends on the seed.
  func extraRuns(after runs: [Run]) -> [Run] {
    guard runsAllSeeds, runs.count > 1, let last = runs.last else { return [] }
    return (1...UInt64(4 * runs.count)).map { Run(servers: last.servers, seed: last.seed &+ $0) }
  }

  /// Whether every test simulates all of its usual runs.
  var runsAllSeeds: Bool { onlyRun == nil && seeds == nil && onlyFixedSeeds != true }
}
