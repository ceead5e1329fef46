import LogReplication
import Simulator
import Vocabulary

/// What it costs to replicate an entry, as the simulator measures it: seven servers, links of a millisecond, commands
/// of a kibibyte, one after the other.
public struct ReplicationCost: Sendable {
  /// How the entries travel.
  public let name: String
  /// The mean time from a proposal to its commitment.
  public let latency: Duration
  /// The same while the links of one server take twenty times as long.
  public let latencyWithSlowServer: Duration
  /// How many bytes the busiest server sends for an entry: it limits how many entries a second there can be.
  public let bytesOfBusiest: Int

  /// Raft, and three topologies in which an entry is committed when all servers hold it.
  public static var all: [ReplicationCost] {
    [
      cost(of: "Raft", by: ReplicatingServer.self), cost(of: "fan-out", by: RelayServer<FanOut>.self),
      cost(of: "tree", by: RelayServer<Tree>.self), cost(of: "chain", by: RelayServer<Chain>.self),
    ]
  }

  private static let commands = 100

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
    // Time for an election, and for the first entry of the leader's term.
    while simulation.step(until: .start + .seconds(1)) != nil {}
    guard let leader = servers.first(where: { simulation.status($0)?.isLeader == true }) else { return (.zero, 0) }
    if slow, let other = servers.first(where: { $0 != leader && $0.number > 3 }) {
      for id in servers where id != other {
        simulation.world.network[id, other].latency = .milliseconds(20) ... .milliseconds(20)
        simulation.world.network[other, id].latency = .milliseconds(20) ... .milliseconds(20)
      }
    }
    let (start, before) = (simulation.world.now, servers.map { simulation.bytesSent(by: $0) })
    for _ in 0..<commands { simulation.commit([UInt8](repeating: 0, count: 1024), by: leader) }
    let sent = zip(servers, before).map { simulation.bytesSent(by: $0) - $1 }
    return (simulation.world.now.duration(since: start) / commands, (sent.max() ?? 0) / commands)
  }
}

extension Simulation where Server: ReplicatedLog {
  /// Proposes a command, and waits up to ten simulated seconds for it to commit.
  fileprivate mutating func commit(_ command: [UInt8], by leader: ServerID) {
    guard case .accepted(let position)? = propose(command, to: leader)?.answer else { return }
    let end = world.now + .seconds(10)
    while let view = status(leader), view.commitIndex < position.index, step(until: end) != nil {}
  }

  fileprivate func bytesSent(by id: ServerID) -> Int {
    world.servers.reduce(0) { $0 + world.traffic(from: id, to: $1).bytes }
  }
}
