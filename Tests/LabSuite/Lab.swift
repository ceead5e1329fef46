// The LabSuite module is the test harness that all lessons' suites share.
//
// A test passes its scenario to `Lab.examine`, which runs it on a new `CheckedCluster` for each seed. If a run violates
// a rule, the harness searches for harm (Scenario+Harm.swift), repeats the run with tracing enabled, and produces a
// `FailureReport`. `Lab.inspect` runs a component test, which needs no simulation.
// Failures are reported to Swift Testing, and all results are written to the
// `EventStream` that `lab` and the grader read. The `Graded` trait reports each test's points, and `Watchdog`
// terminates the process if the code under test hangs.
//
// Start with `examine` below, then read Scenario.swift and Verdict.swift.

import AuditRules
import Checkers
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
  let customCommands: [Ability<Server>]
  /// What is needed to replay and shrink schedules on these servers.
  package private(set) var schedules: ScheduleSupport<Server>
  /// Creates the cluster of a run, if the servers do not follow Raft's rules.
  private var makeCluster: ClusterFactory?
  /// Describes the clients' messages in traces and recordings.
  private var formatter = Wording()
  /// The conventions whose violation ends a run. The reference solution is held to all of them.
  package internal(set) var conventions = CodeOrigin.isReference ? Conventions.all : .ignored
  /// The seeds that a randomized scenario always runs. The others count up from the *seed base*, which can vary.
  var fixedSeeds: [UInt64] = [1]
  /// The title of a failure, in place of the test's.
  private(set) var title: String?
  private var hasLearners = false
  /// Whether only harm or a broken rule fails a scenario. It then has no use for input that a test writes.
  package private(set) var checksOnlySafety = false
  /// The number of events that an adversary may spend on a test's first lead.
  var searchBudget = 1_200
  private var allowsSingleVoterStall = false
  /// The features that mixed runs and schedule searches check with an `Audit`, which follows every request from its
  /// arrival to its outcome. If nil, a search has no audit.
  package private(set) var audit: Audit.Scope?

  /// Creates a cluster with the given number of servers, settings, links, seed and trace.
  package typealias ClusterFactory = @Sendable (Int, Settings, Link, UInt64, Trace?) -> CheckedCluster<Server>

  /// The closure that performs the steps of a scenario.
  typealias Script = (inout CheckedCluster<Server>) throws -> Void

  var options: SuiteOptions { .current }

  /// Creates the harness for a lesson.
  public init(lesson: Int) { self.init(lesson, [], RequestHandlers()) }

  init(_ lesson: Int, _ customCommands: [Ability<Server>], _ requests: RequestHandlers<Server>) {
    self.lesson = lesson
    self.customCommands = customCommands
    schedules = ScheduleSupport(requests: requests)
  }

  // MARK: Options

  /// Returns a harness that counts a history that is not linearizable as harm. `check` must detect that within the
  /// given bounds. They are tight, because it runs after every replay.
  package func checkingHistory(with check: @escaping @Sendable (CheckedCluster<Server>, Bounds) throws -> Void) -> Lab {
    var lab = self
    lab.schedules.checkHistory = { try check($0, Bounds(steps: 20_000)) }
    return lab
  }

  /// Returns a harness whose adversary directs these users.
  package func serving(_ users: Users<Server>) -> Lab {
    var lab = self
    lab.schedules.users = users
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
  /// only harm or a broken rule fails it.
  package var checkingOnlySafety: Lab {
    var lab = self
    lab.checksOnlySafety = true
    lab.conventions = .ignored
    lab.searchBudget = 6_000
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
  func ignoringToleratedFailures(_ script: @escaping Script) -> Script {
    if checksOnlySafety { return { cluster in try ignoringUnlessUnsafe { try script(&cluster) } } }
    return allowsSingleVoterStall ? { try $0.allowingSingleVoterStall(script) } : script
  }

  func cluster(
    for run: Run, voters: ServerSet?, settings: Settings, link: Link, trace: Trace?
  ) -> CheckedCluster<Server> {
    let configuration = voters.map {
      Configuration(voters: $0, learners: hasLearners ? ServerSet(first: run.servers) : [])
    }
    let group = RaftGroup(ServerSet(first: run.servers), configuration: configuration)
    return makeCluster?(run.servers, settings, link, run.seed, trace)
      ?? CheckedCluster(
        groups: [group], wording: formatter, settings: settings, link: link, seed: run.seed, trace: trace)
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

  /// Runs a scenario that calls servers or clients without a cluster, so that the test writes all of their input.
  /// Unlike a component test, it needs only their public interfaces, and the grader can run them in another process.
  package func examineAlone(at location: SourceLocation = #_sourceLocation, _ script: @escaping () throws -> Void) {
    examine(servers: 1, absent: [1], at: location) { _ in
      InputRecorder.record("every event")
      try script()
    }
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
}
