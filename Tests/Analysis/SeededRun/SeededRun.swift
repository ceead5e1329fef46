// The SeededRun module checks that the simulator is deterministic across builds and platforms.
//
// `SeededRun` simulates a key-value cluster with clients, snapshots, membership changes and faults, all derived from
// one seed, and hashes the trace into a `Digest`. Native and WebAssembly builds must produce the same digest for the
// same seed. The `WebAssembly` folder, which SwiftPM does not build, exports the run for that comparison.
//
// Start with `run(for:)` below.

import KeyValue
import Membership
import Persistence
import Simulator
import Vocabulary

/// A run of a cluster determined by one seed: the servers of all lessons with their journals, a key-value service,
/// clients, snapshots and membership changes, under faults.
///
/// The same seed gives the same run on every machine and in every build. `digest` is a hash of every event, so it
/// reveals any difference between two builds.
public struct SeededRun: Sendable {
  /// The cluster and its clients, for a program that shows the run.
  public private(set) var simulation: Simulation<KeyValueServer>
  private var faults = FaultMix()
  private var nextAction = Instant.start
  private var actionCount = 0
  /// The hash of the events that have been removed from the trace.
  private var foldedDigest = Digest()
  private let emptyTrace: Trace?

  /// A run of servers S1 to S`servers`, all of which start at once.
  ///
  /// - Precondition: `servers` is 1 to 64.
  public init(servers count: Int, seed: UInt64) {
    var settings = Settings()
    settings.snapshots = SnapshotSettings(interval: 1000, chunkSize: 64)
    simulation = Simulation(servers: count, settings: settings, seed: seed)
    simulation.world.trace = Trace(servers: count)
    simulation.add(Array(repeating: Client(of: simulation.world.servers, settings.service), count: 3))
    emptyTrace = simulation.world.trace
    for id in simulation.world.servers { start(id) }
  }

  /// A hash of all that has happened so far.
  public var digest: Digest {
    var digest = foldedDigest
    if let trace = simulation.world.trace { digest.add(trace.digest.description) }
    return digest
  }

  /// How many events servers and clients have handled.
  public var events: Int { simulation.world.coverage.events }

  /// The highest commit index among the running servers.
  public var commitIndex: Index {
    simulation.world.servers.reduce(.zero) { max($0, simulation.status($1)?.commitIndex ?? .zero) }
  }

  /// Continues the run for this long. How a run is divided into calls makes no difference to it.
  public mutating func run(for duration: Duration) {
    let end = simulation.world.now + duration
    while true {
      while simulation.step(until: min(nextAction, end)) != nil {}
      guard nextAction <= end else { return }
      performNextAction()
      nextAction = simulation.world.now + simulation.world.drawInterval(in: faults)
    }
  }

  // MARK: Actions

  /// Injects a fault or, every sixteenth time, heals the cluster and picks new random kinds and rates of faults.
  /// Then a client may call the service, and an administrator may request a membership change.
  private mutating func performNextAction() {
    if actionCount % 16 == 0 {
      simulation.world.heal()
      faults = simulation.world.drawFaults()
      simulation.world.setLinks(faults)
      for id in simulation.world.servers.subtracting(simulation.world.running) { start(id) }
    } else {
      injectFault()
    }
    actionCount += 1
    callService()
    if simulation.world.random.chance(0.2) { changeMembership() }
    foldTraceIntoDigest()
  }

  private mutating func start(_ id: ServerID) {
    do throws(BootFailure) {
      _ = try simulation.boot(id)
    } catch {
      simulation.world.note("\(id) cannot start: \(error)")
    }
  }

  private mutating func injectFault() {
    switch simulation.world.disturb(faults) {
    case .crash(let id): _ = simulation.crash(id)
    case .start(let id): start(id)
    case nil: break
    }
  }

  private mutating func callService() {
    for id in simulation.clients.ids where simulation.clients.calls.count - simulation.clients.ended < 8 {
      let isRead = simulation.world.random.below(3) == 0
      let key = "k\(simulation.world.random.below(5))"
      let bytes = (0..<simulation.world.random.below(40)).map { _ in UInt8(simulation.world.random.below(256)) }
      let command: StoreCommand = isRead ? .get(key) : .put(key, bytes)
      simulation.call(command.bytes, by: id)
    }
  }

  private mutating func changeMembership() {
    let id = randomServer()
    let change = simulation.world.random.chance(0.5) ? MembershipChange.remove(id) : .add(id)
    let leader = simulation.world.servers.first { simulation.status($0)?.isLeader ?? false }
    if let leader { _ = simulation.change(change, at: leader) }
  }

  private mutating func randomServer() -> ServerID {
    let servers = Array(simulation.world.servers)
    return simulation.world.random.element(of: servers) ?? servers[0]
  }

  /// Keeps the hash of the trace instead of the trace, which would grow with the run.
  private mutating func foldTraceIntoDigest() {
    foldedDigest = digest
    simulation.world.trace = emptyTrace
  }
}
