// The LabSuite module is the test harness that all lessons' suites share.
//
// A test passes its scenario to `Lab.examine`, which runs it on a new `CheckedCluster` for each seed. If a run violates
// a rule, the harness repeats it with tracing enabled and produces a `FailureReport`. `Lab.inspect` runs a component
// test, which needs no simulation. Failures are reported to Swift Testing, and all results are written to the
// `EventStream` that `lab` and the grader read. The `Graded` trait reports each test's points, and `Watchdog`
// terminates the process if the code under test hangs.
//
// Start with `examine` below, then read Scenario.swift.

import AuditRules
import Checkers
import Foundation
import Holes
import Linearizability
import Playground
import Schedules
import Simulator
import SuiteProtocol
import Testing
import Vocabulary

/// The test harness of a lesson. It runs a test's scenarios and reports violations.
public struct Lab<Server: RaftServer>: Sendable {
  package let lesson: Int
  /// The additional commands that the servers support in an interactive replay.
  private let customCommands: [Ability<Server>]
  /// What is needed to replay and shrink schedules on these servers.
  package private(set) var schedules: ScheduleSupport<Server>
  /// Creates the cluster of a run, if the servers do not follow Raft's rules.
  private var makeCluster: ClusterFactory?
  /// Describes the clients' messages in traces and recordings.
  private var formatter = Wording()
  /// The conventions whose violation ends a run. The reference solution is held to all of them.
  package private(set) var conventions = CodeOrigin.isReference ? Conventions.all : .ignored
  /// The seeds that a randomized scenario always runs. The others count up from the *seed base*, which can vary.
  private var fixedSeeds: [UInt64] = [1]
  /// The advice that replaces a rule's own.
  private var ruleAdvice: [Property: String] = [:]
  /// The title of a failure, in place of the test's.
  private var title: String?
  private var hasLearners = false
  /// Whether only a safety violation fails a scenario. It then has no use for foreign input.
  package private(set) var checksOnlySafety = false
  private var allowsSingleVoterStall = false
  /// The features that mixed runs and schedule searches check with an `Audit`, which follows every request from its
  /// arrival to its outcome. If nil, a search has no audit.
  package private(set) var audit: Audit.Scope?

  /// Creates a cluster with the given number of servers, settings, links, seed and trace.
  package typealias ClusterFactory = @Sendable (Int, Settings, Link, UInt64, Trace?) -> CheckedCluster<Server>

  /// The closure that performs the steps of a scenario.
  private typealias Script = (inout CheckedCluster<Server>) throws -> Void

  private var options: SuiteOptions { .current }

  /// The number of failing runs after which a test stops trying seeds. The most severe one is reported.
  private static var maxFailures: Int { 3 }

  /// Creates the harness for a lesson.
  public init(lesson: Int) { self.init(lesson, [], RequestHandlers()) }

  init(_ lesson: Int, _ customCommands: [Ability<Server>], _ requests: RequestHandlers<Server>) {
    self.lesson = lesson
    self.customCommands = customCommands
    schedules = ScheduleSupport(requests: requests)
  }

  // MARK: Options

  /// Returns a harness that can also shrink runs that are not linearizable. `check` must detect that within the
  /// given bounds. They are tight, because it runs after every replay.
  package func checkingHistory(with check: @escaping @Sendable (CheckedCluster<Server>, Bounds) throws -> Void) -> Lab {
    var lab = self
    lab.schedules.checkHistory = { try check($0, Bounds(steps: 20_000)) }
    return lab
  }

  /// Returns a harness whose traces and recordings describe the clients' messages in this way.
  package func describing(with formatter: Wording) -> Lab {
    var lab = self
    lab.formatter = formatter
    return lab
  }

  /// Returns a harness whose scenarios run on clusters from `factory`, which can check other rules than Raft's.
  package func usingClusters(from factory: @escaping ClusterFactory) -> Lab {
    var lab = self
    lab.makeCluster = factory
    return lab
  }

  /// Returns a harness that also enforces the conventions of these rules, for the tests that are about them.
  public func enforcing(_ rules: Property...) -> Lab {
    var lab = self
    if case .only(let others) = conventions, !checksOnlySafety { lab.conventions = .only(others + rules) }
    return lab
  }

  /// Returns a harness whose randomized scenarios also run these seeds, whatever the seed base is. Use it for a
  /// schedule that exposes a rare safety bug, so that catching the bug does not depend on luck.
  public func alwaysRunning(seeds: UInt64...) -> Lab {
    var lab = self
    lab.fixedSeeds += seeds
    return lab
  }

  /// Returns a harness that replaces the advice of other lessons' rules where it does not fit. Empty advice is omitted.
  package func overridingAdvice(_ advice: [Property: String]) -> Lab {
    var lab = self
    lab.ruleAdvice.merge(advice) { $1 }
    return lab
  }

  private func advice(for violation: Violation) -> String {
    violation.advice(replacingDefault: ruleAdvice[violation.property] ?? violation.property.advice)
  }

  /// Returns a harness for a scenario that its test's title does not describe. A failure has this title instead.
  package func titled(_ title: String) -> Lab {
    var lab = self
    lab.title = title
    return lab
  }

  /// Returns a harness whose mixed runs and searches run an `Audit` of membership changes and these further features.
  package func auditing(_ scope: Audit.Scope) -> Lab {
    var lab = self
    lab.audit = scope
    return lab
  }

  /// A harness in whose clusters every server that is not an initial voter starts as a learner.
  package var startingWithLearners: Lab {
    var lab = self
    lab.hasLearners = true
    return lab
  }

  /// A harness for the scenarios of the `Safety` suites. Each runs with one fixed seed. Once the servers have started,
  /// only a safety violation fails it.
  package var checkingOnlySafety: Lab {
    var lab = self
    lab.checksOnlySafety = true
    lab.conventions = .ignored
    return lab
  }

  /// A harness for a test of several cluster sizes. The servers may stall if there is a single voter, because
  /// another test deducts points for that.
  package var allowingSingleVoterStall: Lab {
    var lab = self
    lab.allowsSingleVoterStall = !CodeOrigin.isReference
    return lab
  }

  // MARK: Running scenarios

  /// Wraps a script so that it ignores the failures that this harness tolerates.
  private func ignoringToleratedFailures(_ script: @escaping Script) -> Script {
    if checksOnlySafety { return { cluster in try ignoringUnlessUnsafe { try script(&cluster) } } }
    return allowsSingleVoterStall ? { try $0.allowingSingleVoterStall(script) } : script
  }

  private func cluster(
    for run: Run, voters: ServerSet?, settings: Settings, link: Link, trace: Trace?
  ) -> CheckedCluster<Server> {
    let configuration = voters.map {
      Configuration(voters: $0, learners: hasLearners ? ServerSet(first: run.servers) : [])
    }
    let group = RaftGroup(ServerSet(first: run.servers), configuration: configuration)
    var cluster =
      makeCluster?(run.servers, settings, link, run.seed, trace)
      ?? CheckedCluster(
        groups: [group], wording: formatter, settings: settings, link: link, seed: run.seed, trace: trace)
    cluster.recordInjections(allowingForeign: !checksOnlySafety)
    return cluster
  }

  /// Runs a scenario once for each seed.
  ///
  /// - Parameters:
  ///   - servers: the number of servers.
  ///   - voters: the voters of the initial configuration. The default is all servers.
  ///   - seeds: the number of seeds to try. Use 1 for a scripted scenario that does not depend on randomness.
  ///   - absent: servers to leave down, because the scenario sends messages in their place.
  ///   - counters: events that must each occur in at least one run. Otherwise the test fails, because it did not
  ///     exercise the behavior that it targets.
  ///   - script: the scenario.
  public func examine(
    servers: Int, voters: ServerSet? = nil, seeds: Int = 1, absent: ServerSet = [], settings: Settings = Settings(),
    link: Link = Link(),
    covering counters: Coverage.Counter..., at location: SourceLocation = #_sourceLocation,
    _ script: @escaping (inout CheckedCluster<Server>) throws -> Void
  ) {
    let scenario = Scenario(
      test: Test.current?.shortName ?? "?", absent: absent,
      makeCluster: { cluster(for: $0, voters: voters, settings: settings, link: link, trace: $1) },
      script: ignoringToleratedFailures(script))
    let hasSingleVoter = (voters?.count ?? servers) == 1
    let mayEndEarly = checksOnlySafety || allowsSingleVoterStall && hasSingleVoter
    let seeds = checksOnlySafety ? 1 : seeds
    let counters = mayEndEarly ? [] : counters
    examine(scenario, servers: servers, seeds: seeds, covering: counters, at: location)
  }

  /// Runs a mixed scenario (see Mix.swift) once for each seed. The seed also determines the voters and the settings,
  /// and the cluster performs the additional checks of an `Audit`.
  ///
  /// The reference solution fails the test unless each of the lesson's `RequiredPairs` of a feature and a situation,
  /// such as a vote in a joint configuration, occurs in some run. Other solutions may correctly avoid some of those
  /// pairs. Set `coversPairs` to false if there are too few seeds for that.
  package func examineMix(
    servers: Int, seeds: Int, coversPairs: Bool = true, at location: SourceLocation = #_sourceLocation,
    _ script: @escaping (inout CheckedCluster<Server>) throws -> Void
  ) {
    let scope = audit ?? []
    let scenario = Scenario(
      test: Test.current?.shortName ?? "?", absent: [],
      makeCluster: { run, trace in
        let setup = MixSetup(servers: run.servers, scope: scope, seed: run.seed)
        var cluster = cluster(for: run, voters: setup.voters, settings: setup.settings, link: Link(), trace: trace)
        cluster.startAudit(scope)
        return cluster
      }, script: ignoringToleratedFailures(script))
    let pairs = coversPairs && CodeOrigin.isReference ? RequiredPairs(scope: scope) : nil
    examine(scenario, servers: servers, seeds: seeds, covering: [.crash, .committedConfiguration], pairs, at: location)
  }

  /// Executes all runs of a scenario, and reports the most severe failure.
  private func examine(
    _ scenario: Scenario<Server>, servers: Int, seeds: Int, covering counters: [Coverage.Counter],
    _ pairs: RequiredPairs? = nil, at location: SourceLocation
  ) {
    CodeOrigin.announce(lesson)
    CheckSite.recordCallers()
    // A server type that the test defines itself runs in the test's process, together with the code that it wraps.
    guard TestedCode.isReachable(through: Server.self) else { return inspect {} }
    let runs = options.runs(servers: servers, seeds: seeds, fixedSeeds: fixedSeeds)
    let scenario = scenario.enforcing(conventions)
    if let player = options.player {
      return runs.prefix(1).forEach { openPlayer(scenario, $0, isRandom: seeds > 1, for: player) }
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
    var failed: [(run: Run, violation: Violation, events: Int)] = []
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
        failed.append((run, violation, cluster.coverage.events))
      } else if let trace = cluster.trace {
        EventStream.write(.timeline(trace.mainEvents), of: scenario.test)
      }
    }

    for run in runs where failed.count < Self.maxFailures && !failed.contains(where: \.violation.endsTest) {
      execute(run)
    }
    // A run that ends at a broken convention must not hide a safety failure, later in that run or on another seed.
    if !failed.isEmpty, failed.allSatisfy({ $0.violation.category == .convention }), conventions != .ignored,
      runs.contains(where: scenario.isUnsafeWithoutConventions)
    {
      var lenientLab = self
      lenientLab.conventions = .ignored
      return lenientLab.examine(scenario, servers: servers, seeds: seeds, covering: counters, pairs, at: location)
    }
    for run in options.extraRuns(after: runs) where failed.isEmpty && coverageGap != nil { execute(run) }
    EventStream.write(.simulated(seeds: runCount, digest: "\(digest)"), of: scenario.test)
    reportOutput(firstOutput, of: scenario.test)

    // A crash that caps the mark takes precedence over the failures that do not.
    if failed.contains(where: { $0.violation.isCrash && $0.violation.capsMark }) {
      failed.removeAll { !$0.violation.capsMark }
    }
    let test = scenario.test
    let mostSevere = failed.min { ($0.violation.category, $0.events) < ($1.violation.category, $1.events) }
    if let (run, original, _) = mostSevere {
      let (violation, evidence) = explain(original, in: run, of: scenario, isRandom: seeds > 1)
      let failingSeeds = failed.map(\.run.seed)
      return fail(test, run, violation, failingSeeds: failingSeeds, seedCount: runCount, with: evidence, at: location)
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

  // MARK: Explaining failures

  /// Reports a schedule that a search has found, like the failing run of a randomized test.
  package func report(
    _ original: Violation, in schedule: Schedule, from start: CheckedCluster<Server>, at location: SourceLocation
  ) {
    let run = Run(servers: start.servers.count, seed: 1)
    let emptyScenario = Scenario<Server>(
      test: Test.current?.shortName ?? "?", absent: [], makeCluster: { start.tracing($1) }, script: { _ in })
    let scenario = emptyScenario.following(schedule, setup: start.simulation, schedules)
    if let player = options.player { return openPlayer(scenario, run, isRandom: true, for: player) }
    if options.trace != nil { _ = scenario.execute(run, trace: streamedTrace(of: run)) }
    var (violation, evidence) = explain(original, in: run, of: scenario, isRandom: true)
    evidence.isFromSearch = true
    fail(scenario.test, run, violation, failingSeeds: [run.seed], seedCount: 1, with: evidence, at: location)
  }

  /// Repeats a failing run to collect evidence. The run is shrunk first if that was requested and is possible.
  private func explain(
    _ original: Violation, in run: Run, of scenario: Scenario<Server>, isRandom: Bool
  ) -> (Violation, Evidence) {
    let shrunk = isRandom ? shrink(original, in: run, of: scenario) : nil
    if let (shrunk, _) = shrunk, options.trace != nil { _ = shrunk.execute(run, trace: streamedTrace(of: run)) }
    let (reportedScenario, expected) = shrunk ?? (scenario, original)
    let recording = recordingFile(for: scenario.test + (shrunk == nil ? "" : "-short"), run)
    var (violation, evidence) = reportedScenario.replay(run, expected, recordedIn: recording)
    // Only a violation that a single event caused has a `moment`, the time of that event.
    evidence.canShrink = isRandom && violation.moment != nil && Holes.reached.isEmpty
    return (violation, evidence)
  }

  /// Shrinks a run if that was requested. A run that reaches an open hole proves nothing, so it is never used.
  private func shrink(
    _ original: Violation, in run: Run, of scenario: Scenario<Server>
  ) -> (Scenario<Server>, Violation)? {
    guard options.shrinks == true, Holes.reached.isEmpty else { return nil }
    return scenario.shrunk(run, original, schedules) {
      defer { Holes.forget() }
      return Holes.reached.isEmpty
    }
  }

  /// Opens a run in the interactive player and then exits. Passing runs are skipped unless `selection` is `.any`.
  private func openPlayer(
    _ scenario: Scenario<Server>, _ run: Run, isRandom: Bool, for selection: SuiteOptions.Player
  ) {
    var player = RunPlayer(scenario, run, customCommands: customCommands, advice: advice)
    guard selection == .any || player.violation != nil else { return }
    if isRandom, let (shrunk, _) = player.violation.flatMap({ shrink($0, in: run, of: scenario) }) {
      player = RunPlayer(shrunk, run, customCommands: customCommands, advice: advice)
    }
    player.play()
    _exit(0)
  }

  /// Reports the output of the code under test, so that it can be shown even if the test passes.
  func reportOutput(_ printed: String, of test: String) {
    if !printed.isEmpty { EventStream.write(.printed(printed), of: test) }
  }

  // MARK: Verdicts

  /// A test that reached an unfilled hole cannot pass, even if it found no violation.
  var openHoleViolation: Violation? {
    Holes.reached.isEmpty
      ? nil : Violation(.progress(.unjudged), "Not judged yet: this test also needs \(Holes.reached.holeList).")
  }

  private func missingCoverage(_ counters: [Coverage.Counter], in coverage: Coverage) -> Violation? {
    guard let missing = counters.first(where: { coverage[$0] == 0 }) else { return nil }
    return Violation(.progress(.coverage), "Expected \(missing) in at least one run of this test, but none occurred.")
  }

  /// Reports a failure to the event stream and to Swift Testing.
  func fail(
    _ test: String, _ run: Run, _ violation: Violation, failingSeeds: [UInt64], seedCount: Int,
    with evidence: Evidence = Evidence(), at location: SourceLocation
  ) {
    var violation = violation
    violation.checkTitle = violation.checkTitle ?? title
    // A rule's advice refers to the events of a run, which a component test does not have.
    let advice = run.isSimulated ? advice(for: violation) : violation.advice(replacingDefault: "")
    let check =
      violation.site.isInHarness ? CodeOrigin.fileAndLine(location.filePath, location.line) : violation.site.fileAndLine
    let failure = FailureReport(
      lesson: lesson, test: test, run: run, violation: violation, evidence: evidence, advice: advice, check: check,
      failingSeeds: failingSeeds, seedCount: seedCount, holes: Holes.reached
    ).failure
    Holes.forget()
    FailureFiles.save(options.trace, of: test)
    EventStream.write(.failed(failure), of: test)
    // For a student's own test, `lab` reads Swift Testing's issues too, and would report the failure twice.
    if options.isOwnTest != true { IssueReporter.record(failure, at: location) }
  }
}
