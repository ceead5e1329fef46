import HostConformance
import Simulator
import TestTraits
import Testing
import Vocabulary

/// The simulator as a host.
private struct SimulatedHost<Server: RaftServer>: RunningHost {
  var simulation: Simulation<Server>

  func server(_ id: ServerID) -> Server? { simulation.server(id) }

  mutating func start(_ id: ServerID) throws { _ = try simulation.boot(id) }

  mutating func crash(_ id: ServerID) throws { _ = simulation.crash(id) }

  mutating func run(for duration: Duration) throws {
    let end = simulation.world.now + duration
    while simulation.step(until: end) != nil {}
  }
}

private struct SimulatedHostFactory: HostUnderTest {
  func make<Server: RaftServer>(servers count: Int, of type: Server.Type) throws -> any RunningHost<Server> {
    SimulatedHost<Server>(simulation: Simulation(servers: count, seed: 1))
  }
}

@Suite("Host conformance of the simulator", .deadline)
struct HostConformanceTests {
  @Test("the simulator satisfies the host contract", arguments: HostConformance.rules(for: SimulatedHostFactory()))
  func conforms(to rule: HostConformance) throws {
    try rule.check()
  }
}
