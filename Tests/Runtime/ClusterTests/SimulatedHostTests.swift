import Checkers
import KeyValue
import Linearizability
import Simulator
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// The server and the store that `raft serve` runs, in the simulator, with the order of effects that it uses.
@Suite("The production server in the simulator", .deadline, .blocking)
struct SimulatedHostTests {
  typealias Schedule = @Sendable (GroupCommit, Status?) -> [Effect]

  /// What `Node` does with the effects of a group of events.
  static let shipped: Schedule = { group, durable in
    var schedule = group.schedule(after: durable)
    schedule.write = schedule.write?.paddedToSector
    return schedule.effects
  }

  @Test("group commit and early sends preserve every invariant under all faults")
  func faults() throws {
    var total = HostRun.Counts()
    for seed in 1...TestSize.choose(quick: 30, full: 1000) {
      var run = HostRun(seed: UInt64(seed), Self.shipped)
      do { try run.play() } catch { Issue.record("seed \(seed): \(error)") }
      total.add(run)
    }
    // Without these the runs would prove nothing.
    #expect(total.earlySends > 100 && total.crashesAfterEarlySend > 2 && total.sharedSyncs > 100, "\(total)")
    #expect(total.calls > 200 && total.snapshots > 0 && total.changes > 0, "\(total)")
  }

  @Test("without group commit, the server satisfies the lessons' rules")
  func lessonRules() throws {
    for seed in 1...TestSize.choose(quick: 2, full: 30) {
      var cluster = CheckedCluster<TestCluster.UnpacedServer>(
        of: 3, settings: HostRun.settings(.readIndex), seed: UInt64(seed))
      try cluster.startAll()
      cluster.add((1...3).map { _ in TestCluster.UnpacedServer.Client(of: cluster.servers, ServiceSettings()) })
      cluster.setWorkload(RedisModel.workload)
      try cluster.run(for: .seconds(2), under: cluster.simulation.world.drawFaults())
      try cluster.heal()
      cluster.setWorkload(nil)
      try cluster.awaitEnd()
      try RedisModel.check(cluster.simulation)
    }
  }

  enum Mistake: CaseIterable {
    case repliesLeaveEarly, commitIndexIsIgnored, termIsIgnored, lastWriteIsNotShared

    var schedule: Schedule {
      { group, durable in
        var schedule = group.schedule(after: durable)
        func sendEarly(_ isEarly: (Message) -> Bool) {
          guard schedule.write != nil else { return }
          func moves(_ effect: Effect) -> Bool {
            if case .send(let message, _) = effect { isEarly(message) } else { false }
          }
          schedule.early += schedule.rest.filter(moves)
          schedule.rest.removeAll(where: moves)
        }
        switch self {
        case .repliesLeaveEarly: sendEarly { $0.kind == .appendEntriesReply }
        case .commitIndexIsIgnored: sendEarly { $0.kind == .appendEntries && $0.term == durable?.term }
        case .termIsIgnored:
          sendEarly {
            if case .appendEntries(let request) = $0 {
              request.commitIndex <= durable?.last.index ?? .zero
            } else {
              false
            }
          }
        case .lastWriteIsNotShared:
          guard case .bytes(let bytes, let file, let offset)? = schedule.write else { break }
          schedule.write = .bytes(bytes.dropLast(), of: file, at: offset)
          schedule.rest += [.write(.bytes(bytes, of: file, at: offset)), .sync]
        }
        return schedule.effects
      }
    }
  }

  @Test("an unsafe order of effects is detected", arguments: Mistake.allCases)
  func wrong(mistake: Mistake) {
    let broken = #expect(throws: HostRules.RuleViolation.self) {
      for seed in 1...12 as ClosedRange<UInt64> {
        var run = HostRun(seed: seed, mistake.schedule)
        try run.play()
      }
    }
    #expect(["Durability", "Commitment"].contains(broken?.rule))
  }
}

/// One seeded run: clients, membership changes and transfers, under network, clock and disk faults, and crashes between
/// any two effects.
private struct HostRun {
  struct Counts {
    var (earlySends, crashesAfterEarlySend, sharedSyncs, calls, snapshots, changes) = (0, 0, 0, 0, 0, 0)

    mutating func add(_ run: HostRun) {
      earlySends += run.counts.earlySends
      crashesAfterEarlySend += run.counts.crashesAfterEarlySend
      sharedSyncs += run.counts.sharedSyncs
      calls += run.simulation.clients.ended
      snapshots += run.simulation.world.coverage[.snapshot]
      changes += run.simulation.world.outcomes.count
    }
  }

  private var simulation: Simulation<TestCluster.UnpacedServer>
  private var rules = HostRules()
  private var counts = Counts()
  private let usesLeases: Bool
  /// How many events of each server wait for the next sync.
  private var grouped: [ServerID: Int] = [:]

  static func settings(_ mode: ReadSettings.Mode) -> Settings {
    Settings(snapshots: SnapshotSettings(interval: 6000, chunkSize: 2048), reads: ReadSettings(mode: mode))
  }

  init(seed: UInt64, _ schedule: @escaping SimulatedHostTests.Schedule) {
    // A sole voter commits without its followers, which is where sending early is most delicate.
    let voters = ServerSet(first: [1, 3, 2][Int(seed % 3)])
    usesLeases = seed % 2 == 0
    simulation = Simulation(
      servers: 4, configuration: Configuration(voters: voters),
      settings: Self.settings(usesLeases ? .lease : .readIndex),
      seed: seed)
    simulation.world.groupCommit = true
    simulation.world.groupSchedule = schedule
    simulation.add((1...5).map { _ in TestCluster.UnpacedServer.Client(of: voters, ServiceSettings()) })
  }

  mutating func play() throws {
    var faults = simulation.world.drawFaults()
    // A lease is only as good as the clocks.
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
      try interfere()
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
    try RedisModel.check(simulation)
  }

  private mutating func interfere() throws {
    let servers = Array(simulation.world.servers)
    guard let victim = simulation.world.random.element(of: servers) else { return }
    guard let leader = servers.first(where: { simulation.status($0)?.isLeader == true }) else { return try startAll() }
    let effects = Int(simulation.world.random.below(12))
    switch simulation.world.random.below(10) {
    case 0, 1: simulation.world.crash(leader, afterEffects: effects)
    case 2: simulation.world.crash(victim, afterEffects: effects)
    case 3: try check(simulation.change(.add(victim), at: leader)?.step)
    case 4: try check(simulation.change(.remove(victim), at: leader)?.step)
    case 5, 6: try check(simulation.change(.setLearners([victim == leader ? 4 : victim]), at: leader)?.step)
    case 7: try check(simulation.transferLeadership(to: nil, at: leader)?.step)
    case 8: setDiskFaults(of: victim, failingAfter: effects)
    default: try startAll()
    }
  }

  private mutating func setDiskFaults(of id: ServerID, failingAfter operations: Int? = nil) {
    var faults = MemoryDisk.Faults()
    (faults.tearsWrites, faults.forgetsAnyWrite, faults.operationsBeforeFailure) = (true, true, operations)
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
    guard step.event == .resumption else { return grouped[step.server, default: 0] += step.effects.isEmpty ? 1 : 0 }
    let (isSynced, events) = (step.effects.last == .sync, grouped.removeValue(forKey: step.server) ?? 0)
    if isSynced, events > 1 { counts.sharedSyncs += 1 }
    // Effects that follow a sync are never the first of their group.
    guard events > 0, case .send(.appendEntries, _)? = step.effects.first else { return }
    if isSynced { counts.earlySends += 1 }
    if step.after == nil { counts.crashesAfterEarlySend += 1 }
  }
}

/// Redis commands about two keys, and what a single machine would reply to them.
private enum RedisModel {
  static let workload: Workload = { client, count, random in
    let (key, value) = (Array("k\(random.below(2))".utf8), Array("\(client.number).\(count) ".utf8))
    let command: KeyCommand =
      switch random.below(8) {
      case 0...2: KeyCommand(.get, [key])
      case 3, 4: KeyCommand(.set, [key, value])
      case 5: KeyCommand(transaction: [KeyCommand(.delete, [key]), KeyCommand(.append, [key, value])])
      default: KeyCommand(.append, [key, value])
      }
    return Batch([BatchedRequest(pipelines: [BatchedRequest.Pipeline(commands: [command])]).bytes]).bytes
  }

  /// Throws unless the clients' history is linearizable.
  static func check(_ simulation: Simulation<TestCluster.UnpacedServer>) throws {
    var (history, operations) = (History<KeyValueModel>(), [Int: Int]())
    for moment in simulation.clients.moments {
      switch moment {
      case .began(let callIndex):
        let call = simulation.clients.calls[callIndex]
        operations[callIndex] = history.call(try input(of: call.command), by: call.client.number)
      case .ended(let callIndex):
        guard case .done(let result)? = simulation.clients.calls[callIndex].outcome,
          let operation = operations[callIndex]
        else { continue }
        history.finish(operation, with: try output(of: result))
      }
    }
    let verdict = LinearizabilityChecker(KeyValueModel(), bounds: Bounds(steps: 3_000_000)).check(history)
    guard case .linearizable = verdict else {
      throw HostRules.RuleViolation(rule: "Linearizability", description: "\(verdict)")
    }
  }

  private static func input(of bytes: [UInt8]) throws -> KeyValueModel.Input {
    let command = try BatchedRequest(decoding: try Batch(decoding: bytes).items[0]).pipelines[0].commands[0]
    let arguments = (command.commands.last ?? command).arguments.map { String(decoding: $0, as: UTF8.self) }
    let key = arguments[0]
    return switch command.operation {
    case .get: .get(key)
    case .append: .append(key, arguments[1])
    default: .put(key, arguments[1])
    }
  }

  private static func output(of bytes: [UInt8]) throws -> KeyValueModel.Output {
    let reply = try BatchedRequest.results(in: try Batch(decoding: bytes).items[0])[0].replies
    guard reply.first == UInt8(ascii: "$") else { return .done }
    let value = reply.drop { $0 != 0x0A }.dropFirst()
    return .value(value.isEmpty ? nil : String(decoding: value.dropLast(2), as: UTF8.self))
  }
}
