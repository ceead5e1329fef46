import AuditRules
import Availability
import Checkers
import KeyValue
import Linearizability
import Persistence
import Reads
import Schedules
import Simulator
import Snapshots
import StoreHistory
import SuiteProtocol
import TestTraits
import Testing
import Vocabulary

@testable import LabSuite

@Suite("Schedules and shrinking", .deadline)
struct ShrinkingTests {
  private typealias StoreServer = Durable<ReadingServer<Store, AvailableServer>>

  private static let checkHistory: Shrinker<StoreServer>.FinalCheck = { cluster in
    let history: History<KeyValueModel> = cluster.history(
      input: KeyValueModel.Input.init, output: KeyValueModel.Output.init)
    try cluster.expectLinearizable(history, KeyValueModel())
  }

  private static let readsAndWrites: Workload = { client, count, random in
    let key = "k\(random.below(3))"
    return (random.chance(0.6) ? StoreCommand.get(key) : .put(key, Array("\(client).\(count)".utf8))).bytes
  }

  /// S2 votes and crashes. The leader commits many entries, and then S2 restarts.
  private let forgottenVote = Scenario<ForgetfulServer>(
    test: "Tests/forgetting", absent: [], makeCluster: { CheckedCluster(of: $0.servers, seed: $0.seed, trace: $1) }
  ) { cluster in
    try cluster.elect(1, with: [2, 3])
    try cluster.crash(2)
    for number in 1...30 { try cluster.commit(command(number), by: cluster.running) }
    try cluster.run(for: .seconds(1))
    try cluster.start(2)
  }

  private func shrunk<Server>(
    _ scenario: Scenario<Server>, _ run: Run, _ support: ScheduleSupport<Server>
  ) throws -> (scenario: Scenario<Server>, violation: Violation) {
    var scenario = scenario
    scenario.support = support
    let violation = try #require(scenario.record(of: run).violation)
    return try #require(scenario.shrunk(run, violation))
  }

  @Test(
    "executing a run's schedule reproduces the run, including torn writes and snapshots",
    arguments: 1...8 as ClosedRange<UInt64>)
  func reproduces(seed: UInt64) throws {
    let settings = Settings(snapshots: SnapshotSettings(interval: 200, chunkSize: 16))
    let initialCluster = CheckedCluster<Durable<CompactingServer>>(of: 3, settings: settings, seed: seed)
    var original = initialCluster.tracing(Trace(schedulingServers: 3))
    var faults = MemoryDisk.Faults()
    faults.tearsWrites = true
    faults.forgetsAnyWrite = true
    for number in 1...40 {
      try original.startAll()
      let faultyServer = ServerID(1 + number % 3)
      original.world { $0.setDiskFaults(faults, of: faultyServer) }
      if number % 3 == 1 || number % 5 == 0 { original.world { $0.crash(faultyServer, afterEffects: number % 4) } }
      try original.propose(command(number), to: original.leader ?? 1)
      try original.run(for: .milliseconds(120))
    }
    #expect(original.coverage[.crash] > 5 && original.coverage[.compaction] > 0)

    var runner = ScheduleRunner(initialCluster, requests: .compacting)
    for command in try #require(original.trace).schedule { try runner.execute(command) }
    for id in original.servers {
      #expect(runner.cluster.simulation.server(id) == original.simulation.server(id))
      #expect(runner.cluster.simulation.world.disk(of: id).files() == original.simulation.world.disk(of: id).files())
    }
  }

  @Test("the schedule of a run that followed a schedule loses the same unsynced writes")
  func reproducesCommandedCrash() throws {
    let start = CheckedCluster<Durable<CompactingServer>>(of: 1, seed: 1)
    var original = ScheduleRunner(start.tracing(Trace(schedulingServers: 1)), requests: .compacting)
    let effects = try Durable<CompactingServer>.boot(
      1, in: Configuration(voters: [1]), settings: Settings(), from: DiskImage()
    ).1
    let crash = ScheduledCommand.Crash(unperformed: effects.count - (try #require(effects.firstIndex(of: .sync))))
    try original.execute(ScheduledCommand(id: 0, time: .start, .handle(.boot, 1), crash: crash))

    var runner = ScheduleRunner(start, requests: .compacting)
    for command in try #require(original.cluster.trace).schedule { try runner.execute(command) }
    #expect(
      runner.cluster.simulation.world.disk(of: 1).files() == original.cluster.simulation.world.disk(of: 1).files())
  }

  @Test(
    "omitting events from a random run never makes correct servers violate a rule, even with leases",
    arguments: 1...12 as ClosedRange<UInt64>)
  func isSound(seed: UInt64) throws {
    // The random voters and settings of a mixed run. The audit adds checks that follow every request to its outcome.
    let setup = MixSetup(servers: 5, scope: [.service, .availability, .reads], seed: seed)
    var initialCluster = CheckedCluster<StoreServer>(of: 5, voters: setup.voters, settings: setup.settings, seed: seed)
    initialCluster.startAudit([.service, .availability, .reads])
    var original = initialCluster.tracing(Trace(schedulingServers: 5))
    try original.startAll()
    original.add((1...3).map { _ in StoreServer.Client(of: original.servers, setup.settings.service) })
    try original.run(for: .seconds(2), mixing: [.calls(Self.readsAndWrites), .compact, .change, .transfer])
    let schedule = try #require(original.trace).schedule
    // The replay needs the original's clients.
    initialCluster.simulation.adoptSetup(of: original.simulation)

    var random = Random(seed: seed)
    for omissionRate in [0, 0.002, 0.01, 0.05] {
      var runner = ScheduleRunner(initialCluster, requests: .transferring)
      for command in schedule where !random.chance(omissionRate) { try runner.execute(command) }
      try Self.checkHistory(runner.cluster)
    }
  }

  @Test("a lease expires on time even if the schedule omits the timers", arguments: [(10, 1), (200, 0)])
  func expiresLeases(milliseconds: Int, answers: Int) throws {
    let settings = Settings(reads: ReadSettings(mode: .lease))
    var initialCluster = CheckedCluster<StoreServer>(of: 3, settings: settings, seed: 1)
    var original = initialCluster.tracing(Trace(schedulingServers: 3))
    try original.startAll()
    let leader = try original.awaitLeader()
    try original.run(for: .milliseconds(100))
    original.isolate(leader)
    let isolationTime = original.now
    try original.run(for: .milliseconds(milliseconds))
    try original.send(
      Request(number: 1, .command(StoreCommand.get("k").bytes, in: .zero), consistency: .linearizable), from: 1,
      to: leader)

    initialCluster.startAudit([.service, .availability, .reads])
    var runner = ScheduleRunner(initialCluster, requests: .transferring)
    for command in try #require(original.trace).schedule {
      // A heartbeat would also end a lease, by starting the next one.
      if case .handle(.timer, leader) = command.action, command.time > isolationTime { continue }
      try runner.execute(command)
    }
    // An immediate answer needs no messages, so it shows that the leader used its lease.
    #expect(runner.cluster.leads(leader) && runner.cluster.coverage[.immediateAnswer] == answers)
  }

  @Test("a long run shrinks to the events that the violation needs, and its causes are identified")
  func shrinks() throws {
    let run = Run(servers: 5, seed: 3)
    let (shortScenario, violation) = try shrunk(forgottenVote, run, ScheduleSupport(requests: .replicating))
    let lengths = try #require(shortScenario.shrinking)
    #expect(lengths.from > 400 && lengths.to == 6)
    #expect(violation.property == .oneVote)

    let events = shortScenario.excerpt(of: run, violation).events
    #expect(events.map(\.importance).suffix(3) == [.cause, .connection, .violation])
    #expect(events[3].text.contains("S2 votes for S1") && events[4].text.hasSuffix("crashes"))

    let repetition = try shrunk(forgottenVote, run, ScheduleSupport(requests: .replicating))
    #expect(repetition.scenario.excerpt(of: run, repetition.violation).events == events)
  }

  @Test("a shorter run that the caller rejects is not used")
  func rejects() throws {
    let run = Run(servers: 3, seed: 1)
    let violation = try #require(forgottenVote.record(of: run).violation)
    var replays = 0
    var scenario = forgottenVote
    scenario.support = ScheduleSupport(requests: .replicating)
    let result = scenario.shrunk(run, violation) {
      replays += 1
      return replays == 1
    }
    let lengths = try #require(result?.0.shrinking)
    #expect(lengths.to == lengths.from)
  }

  @Test("the user can take over a shrunk run, and the cluster then continues normally")
  func continues() throws {
    let run = Run(servers: 3, seed: 1)
    let shortScenario = try shrunk(forgottenVote, run, ScheduleSupport(requests: .replicating)).scenario
    var cluster = shortScenario.record(of: run, until: 3).cluster
    cluster.end = nil
    #expect(cluster.inFlight(.requestVote).count == 1)
    try cluster.awaitLeader()
  }

  @Test("a history that is not linearizable shrinks to a few calls, whichever key is affected")
  func shrinksHistories() throws {
    let staleReads = Scenario<StoreServer>(
      test: "Tests/stale", absent: [], makeCluster: { CheckedCluster(of: $0.servers, seed: $0.seed, trace: $1) }
    ) { cluster in
      cluster.add((1...3).map { _ in StoreServer.Client(of: cluster.servers, ServiceSettings(), consistency: .stale) })
      cluster.setWorkload(Self.readsAndWrites)
      try cluster.run(for: .seconds(1))
      try Self.checkHistory(cluster)
    }
    let run = Run(servers: 3, seed: 1)
    let (shortScenario, violation) = try shrunk(
      staleReads, run, ScheduleSupport(requests: .transferring, checkHistory: Self.checkHistory))
    #expect(violation.property == .linearizability)
    #expect(shortScenario.record(of: run).cluster.calls.count <= 3)
  }

  @Test("a failure that no single event causes, such as a missed deadline, is not shrunk")
  func keepsLivenessFailures() throws {
    let noQuorum = Scenario<ForgetfulServer>(
      test: "Tests/split", absent: [2, 3], makeCluster: forgottenVote.makeCluster
    ) {
      try $0.awaitLeader()
    }
    let run = Run(servers: 3, seed: 1)
    let violation = try #require(noQuorum.record(of: run).violation)
    #expect(violation.property == .liveness)
    #expect(noQuorum.shrunk(run, violation) == nil)
  }

  @Test("output is attached to the event during which it was printed")
  func attachesOutput() throws {
    var trace = Trace(servers: 3)
    // A server has handled its event by the time its new role is recorded.
    trace.observer = { if case .became(let view, _) = $0, view.isLeader { ["I won"] } else { [] } }
    let log = RunLog()
    log.follow(&trace)
    var cluster = CheckedCluster<ForgetfulServer>(of: 3, seed: 1, trace: trace)
    try cluster.startAll()
    try cluster.awaitLeader()
    let lines = log.contents.events.filter { !$0.printed.isEmpty }
    #expect(lines.map(\.printed) == [["I won"]])
    #expect(lines[0].text.contains("vote granted") && lines[0].text.contains("is the leader"))
  }
}
