import LogReplication
import Simulator
import Vocabulary

/// The simulated cost of replicating an entry, with seven servers, links of 1 ms, and sequential commands of 1 KiB.
public struct ReplicationCost: Sendable {
  /// The name of the protocol or topology.
  public let name: String
  /// The mean time from a proposal to its commitment.
  public let latency: Duration
  /// The mean latency if one server's links take 20 ms.
  public let latencyWithSlowServer: Duration
  /// The bytes per entry that the busiest server sends, which limit the throughput.
  public let bytesOfBusiest: Int

  /// Raft, and three topologies in which an entry is committed when all servers hold it.
  public static var all: [ReplicationCost] {
    [
      cost(of: "Raft", by: ReplicatingServer.self), cost(of: "fan-out", by: RelayServer<FanOut>.self),
      cost(of: "tree", by: RelayServer<Tree>.self), cost(of: "chain", by: RelayServer<Chain>.self),
    ]
  }

  private static let commandCount = 100

  private static func cost<Server: ReplicatedLog>(of name: String, by _: Server.Type) -> ReplicationCost {
    let baseline = measure(Server.self, slow: false)
    let slow = measure(Server.self, slow: true)
    return ReplicationCost(
      name: name, latency: baseline.latency, latencyWithSlowServer: slow.latency, bytesOfBusiest: baseline.bytes)
  }

  private static func measure<Server: ReplicatedLog>(
    _: Server.Type, slow: Bool
  ) -> (latency: Duration, bytes: Int) {
    let link = Link(latency: .milliseconds(1) ... .milliseconds(1))
    var simulation = Simulation<Server>(servers: 7, link: link, seed: 1)
    let servers = simulation.world.servers
    for id in servers { _ = try? simulation.boot(id) }

    // Wait for an election, and for the leader's first entry to commit.
    while simulation.step(until: .start + .seconds(1)) != nil {}
    guard let leader = servers.first(where: { simulation.status($0)?.isLeader == true }) else { return (.zero, 0) }

    if slow, let slowServer = servers.first(where: { $0 != leader && $0.number > 3 }) {
      for id in servers where id != slowServer {
        simulation.world.network[id, slowServer].latency = .milliseconds(20) ... .milliseconds(20)
        simulation.world.network[slowServer, id].latency = .milliseconds(20) ... .milliseconds(20)
      }
    }

    let start = simulation.world.now
    let bytesAtStart = servers.map { simulation.bytesSent(by: $0) }
    for _ in 0..<commandCount { simulation.commit([UInt8](repeating: 0, count: 1024), by: leader) }
    let sent = zip(servers, bytesAtStart).map { simulation.bytesSent(by: $0) - $1 }
    return (simulation.world.now.duration(since: start) / commandCount, (sent.max() ?? 0) / commandCount)
  }
}

extension Simulation where Server: ReplicatedLog {
  /// Proposes a command, and waits up to ten simulated seconds for it to commit.
  fileprivate mutating func commit(_ command: [UInt8], by leader: ServerID) {
    guard case .accepted(let position)? = propose(command, to: leader)?.answer else { return }
    let end = world.now + .seconds(10)
    while let leaderStatus = status(leader), leaderStatus.commitIndex < position.index, step(until: end) != nil {}
  }

  fileprivate func bytesSent(by id: ServerID) -> Int {
    world.servers.reduce(0) { $0 + world.traffic(from: id, to: $1).bytes }
  }
}
