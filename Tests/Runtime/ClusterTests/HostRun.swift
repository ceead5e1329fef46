import Simulator
import Vocabulary

@testable import Cluster

/// One seeded run: clients, membership changes and transfers, under network, clock and disk faults, and crashes between
/// any two effects.
struct HostRun {
  /// How often the runs have covered each interesting case.
  struct Counts {
    /// How often a leader has sent entries before its own sync.
    var earlySends = 0
    var crashesAfterEarlySend = 0
    /// The number of syncs that covered several events.
    var sharedSyncs = 0
    var completedCalls = 0
    var snapshots = 0
    var membershipChanges = 0

    mutating func add(_ run: HostRun) {
      earlySends += run.counts.earlySends
      crashesAfterEarlySend += run.counts.crashesAfterEarlySend
      sharedSyncs += run.counts.sharedSyncs
      completedCalls += run.simulation.clients.ended
      snapshots += run.simulation.world.coverage[.snapshot]
      membershipChanges += run.simulation.world.outcomes.count
    }
  }

  private var simulation: Simulation<TestCluster.ServerForSimulator>
  private var rules = HostRules()
  private var counts = Counts()
  private let usesLeases: Bool
  /// How many events of each server wait for the next sync.
  private var eventsAwaitingSync: [ServerID: Int] = [:]

  static func settings(_ mode: ReadSettings.Mode) -> Settings {
    Settings(snapshots: SnapshotSettings(interval: 6000, chunkSize: 2048), reads: ReadSettings(mode: mode))
  }

  init(seed: UInt64, _ effectOrder: @escaping SimulatedHostTests.EffectOrder) {
    // A sole voter commits without its followers, which is where sending early is most delicate.
    let voters = ServerSet(first: [1, 3, 2][Int(seed % 3)])
    usesLeases = seed % 2 == 0
    simulation = Simulation(
      servers: 4, configuration: Configuration(voters: voters),
      settings: Self.settings(usesLeases ? .lease : .readIndex),
      seed: seed)
    // With group commit, a group of events shares one sync.
    simulation.world.groupCommit = true
    simulation.world.groupSchedule = effectOrder
    simulation.add((1...5).map { _ in TestCluster.ServerForSimulator.Client(of: voters, ServiceSettings()) })
  }

  /// Runs for three seconds with faults, heals them, and checks that all calls complete and are linearizable.
  mutating func execute() throws {
    // Pick a random mix of faults. `disturb` injects one of them, but leaves crashes and restarts to its caller.
    var faults = simulation.world.drawFaults()
    // Leases require bounded clock drift.
    if usesLeases { faults.disturbances.removeAll { $0 == .wrongClock } }
    simulation.world.setLinks(faults)
    try startAll()
    simulation.setWorkload(RedisModel.workload)

    while simulation.world.now < .start + .seconds(3) {
      try run(for: simulation.world.drawInterval(in: faults) / 2)
      switch simulation.world.disturb(faults) {
      case .crash(let id): try check(simulation.crash(id))
      case .start(let id): try start(id)
      case nil: break
      }
      try applyRandomAction()
    }

    simulation.world.heal()
    try startAll()
    simulation.setWorkload(nil)
    while simulation.clients.ended < simulation.clients.calls.count, simulation.world.now < .start + .seconds(20) {
      try run(for: .milliseconds(100))
    }

    let pending = simulation.clients.calls.count - simulation.clients.ended
    guard pending == 0, simulation.clients.ended > 0 else {
      throw HostRules.RuleViolation(
        rule: "Every call completes", description: "\(pending) calls are pending after the faults")
    }
    try RedisModel.checkLinearizability(of: simulation)
  }

  private mutating func applyRandomAction() throws {
    let servers = Array(simulation.world.servers)
    guard let victim = simulation.world.random.element(of: servers) else { return }
    guard let leader = servers.first(where: { simulation.status($0)?.isLeader == true }) else { return try startAll() }
    let effectCount = Int(simulation.world.random.below(12))
    switch simulation.world.random.below(10) {
    case 0, 1: simulation.world.crash(leader, afterEffects: effectCount)
    case 2: simulation.world.crash(victim, afterEffects: effectCount)
    case 3: try check(simulation.change(.add(victim), at: leader)?.step)
    case 4: try check(simulation.change(.remove(victim), at: leader)?.step)
    case 5, 6: try check(simulation.change(.setLearners([victim == leader ? 4 : victim]), at: leader)?.step)
    case 7: try check(simulation.transferLeadership(to: nil, at: leader)?.step)
    case 8: setDiskFaults(of: victim, failingAfter: effectCount)
    default: try startAll()
    }
  }

  private mutating func setDiskFaults(of id: ServerID, failingAfter operations: Int? = nil) {
    var faults = MemoryDisk.Faults()
    faults.tearsWrites = true
    // A crash can lose any of the unsynced writes, and not only the latest.
    faults.forgetsAnyWrite = true
    faults.operationsBeforeFailure = operations
    faults.syncTime = .milliseconds(1) ... .milliseconds(12)
    simulation.world.setDiskFaults(faults, of: id)
  }

  private mutating func startAll() throws { for id in simulation.world.servers { try start(id) } }

  private mutating func start(_ id: ServerID) throws {
    setDiskFaults(of: id)
    guard !simulation.world.isUp(id) else { return }
    try rules.readDisk(of: id, in: simulation.world)
    try check(try simulation.boot(id))
  }

  private mutating func run(for duration: Duration) throws {
    let end = simulation.world.now + duration
    while let step = simulation.step(until: end) { try check(step) }
  }

  private mutating func check(_ step: Step?) throws {
    guard let step else { return }
    try rules.check(step, in: simulation.world)

    // The simulator defers the effects of a group's events to a later `resumption` step.
    guard step.event == .resumption else {
      eventsAwaitingSync[step.server, default: 0] += step.effects.isEmpty ? 1 : 0
      return
    }
    let isSynced = step.effects.last == .sync
    let events = eventsAwaitingSync.removeValue(forKey: step.server) ?? 0
    if isSynced, events > 1 { counts.sharedSyncs += 1 }
    // Effects that follow a sync are never the first of their group.
    guard events > 0, case .send(.appendEntries, _)? = step.effects.first else { return }
    if isSynced { counts.earlySends += 1 }
    // A server that crashed during the step has no status after it.
    if step.after == nil { counts.crashesAfterEarlySend += 1 }
  }
}
