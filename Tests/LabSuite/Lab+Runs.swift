import AuditRules
import Checkers
import Simulator
import SuiteProtocol
import Testing
import Vocabulary

/// The runs of one scenario.
extension Lab {
  /// The number of failing runs after which a test stops trying seeds. The most severe one is reported.
  private static var maxFailures: Int { 3 }

  /// Executes all runs of a scenario, and reports the most severe failure.
  func examine(
    _ original: Scenario<Server>, servers: Int, seeds: Int, covering counters: [Coverage.Counter],
    _ pairs: RequiredPairs? = nil, at location: SourceLocation
  ) {
    CodeOrigin.announce(lesson)
    CheckSite.recordCallers()
    // A server type that the test defines itself runs in the test's process, together with the code that it wraps.
    guard TestedCode.isReachable(through: Server.self) else { return inspect {} }
    let runs = options.runs(servers: servers, seeds: seeds, fixedSeeds: fixedSeeds)
    let scenario = prepared(original, at: location)
    if let player = options.player {
      return runs.prefix(1).forEach { openPlayer(scenario, $0, isRandom: seeds != 1, for: player) }
    }
    if let skipReason = TestedCode.skipReason, let run = runs.first {
      return fail(scenario.test, run, skipReason, failingSeeds: [], seedCount: 0, at: location)
    }

    var coverage = Coverage()
    var combinations = Combinations()
    var coverageGap: Violation? {
      guard options.runsAllSeeds else { return nil }
      return missingCoverage(counters, in: coverage) ?? pairs?.coverageGap(in: combinations)
    }
    var runCount = 0
    var digest = Digest()
    // A fingerprint summarizes a run, so that a repetition can be compared with it.
    var firstFingerprint = ""
    var firstOutput = ""
    var failed: [FailedRun<Server>] = []
    func execute(_ run: Run) {
      let ((cluster, violation), output) = scenario.execute(run, trace: streamedTrace(of: run))
      coverage += cluster.coverage
      if let audit = cluster.audit { combinations.formUnion(audit.combinations) }
      runCount += 1
      if run == runs.first {
        firstFingerprint = cluster.fingerprint
        firstOutput = output
      }
      digest.add(cluster.fingerprint)
      if let violation {
        let events = cluster.coverage.events
        failed.append(
          FailedRun(scenario: scenario, run: run, violation: violation, events: events, isRandom: seeds != 1))
      }
    }

    for run in runs where failed.count < Self.maxFailures && !failed.contains(where: \.violation.endsTest) {
      execute(run)
    }
    // A run that ends at a broken convention must not hide a broken rule, later in that run or on another seed.
    if !failed.isEmpty, failed.allSatisfy({ $0.violation.category == .convention }), conventions != .ignored,
      runs.contains(where: scenario.isSuspectWithoutConventions)
    {
      var lenientLab = self
      lenientLab.conventions = .ignored
      return lenientLab.examine(original, servers: servers, seeds: seeds, covering: counters, pairs, at: location)
    }
    for run in options.extraRuns(after: runs) where failed.isEmpty && coverageGap != nil { execute(run) }
    EventStream.write(.simulated(seeds: runCount, digest: "\(digest)"), of: scenario.test)
    reportOutput(firstOutput, of: scenario.test)

    let test = scenario.test
    if let failure = mostSevere(of: failed) {
      let (violation, evidence) = explain(failure)
      let seeds = failed.map(\.run.seed)
      return fail(test, failure.run, violation, failingSeeds: seeds, seedCount: runCount, with: evidence, at: location)
    }

    // Every run passed, but the test can still fail as a whole.
    guard let run = runs.first else { return }
    let evidence = Evidence(printed: firstOutput)
    if let violation = coverageGap {
      fail(test, run, violation, failingSeeds: [], seedCount: runCount, with: evidence, at: location)
    } else if TestedCode.isRemote, let violation = scenario.checkDeterminism(of: run, as: firstFingerprint) {
      fail(test, run, violation, failingSeeds: [run.seed], seedCount: runs.count, at: location)
    } else if let violation = openHoleViolation {
      fail(test, run, violation, failingSeeds: [], seedCount: runCount, with: evidence, at: location)
    }
  }

  private func missingCoverage(_ counters: [Coverage.Counter], in coverage: Coverage) -> Violation? {
    guard let missing = counters.first(where: { coverage[$0] == 0 }) else { return nil }
    return Violation(.progress(.coverage), "Expected \(missing) in at least one run of this test, but none occurred.")
  }

  /// Returns the scenario as this harness runs it.
  private func prepared(_ original: Scenario<Server>, at location: SourceLocation) -> Scenario<Server> {
    var scenario = original.enforcing(conventions)
    scenario.support = schedules
    let module = location.fileID.prefix { $0 != "/" }
    guard String(reflecting: Server.self).contains("\(module)."), options.isOwnTest != true else { return scenario }
    scenario.script = { cluster in
      InputRecorder.record("a part of the servers")
      try original.script(&cluster)
    }
    return scenario
  }
}
