import Checkers
import KeyValue
import ShardProtocol
import ShardRules
import Shards
import Simulator
import TestTraits
import Testing
import Vocabulary

/// Measures what sharding gains and what moving a shard costs, for the tables in `Notes/10-shards.md`. The suite is
/// serialized because both tests can rewrite that file.
@Suite("Shard costs", .deadline, .serialized)
struct ShardCostTests {
  private typealias Cluster = CheckedCluster<ShardServer>
  /// The document whose tables must match the measurements.
  private let note = MeasuredNote("Notes/10-shards.md")

  /// Returns a cluster with a directory group, which stores the shard map, and `count` groups that serve shards. Each
  /// group has three servers, and links have 1 ms of latency and 1 Gbit/s.
  private func cluster(groups count: Int, clients: Int) throws -> Cluster {
    var link = Link(latency: .milliseconds(1) ... .milliseconds(1))
    link.bytesPerSecond = 125_000_000
    var cluster = Cluster(shardGroups: Array(repeating: 3, count: count + 1), wording: Wording(), link: link, seed: 1)
    try cluster.startAll()
    try cluster.awaitLeader()
    cluster.add(Array(repeating: ShardClient(of: cluster.groups[0].servers), count: clients))
    for group in cluster.shardGroups { try perform(.admin(.join(group)), in: &cluster) }
    return cluster
  }

  private func perform(_ command: ShardCommand, in cluster: inout Cluster) throws {
    let callIndex = cluster.call(command.bytes, by: 1)
    try cluster.awaitEnd(of: [callIndex])
    try #require(cluster.calls[callIndex].outcome.flatMap(ShardReply.init) != nil)
  }

  /// Has each of 12 clients make `count` more calls, half of them puts of 100 bytes, on 1,200 random keys.
  private func makeRandomCalls(perClient count: Int, in cluster: inout Cluster) throws {
    for _ in 0..<count {
      for client in cluster.clients {
        let key = "key\(cluster.randomNumber(in: 1...1200))"
        let command: StoreCommand = cluster.chance(0.5) ? .get(key) : .put(key, Array(repeating: 0, count: 100))
        cluster.call(ShardCommand.store(command.bytes).bytes, by: client)
      }
    }
    try cluster.awaitEnd()
  }

  /// Returns the messages and bytes that a server has sent and received.
  private func traffic(of id: ServerID, in cluster: Cluster) -> (messages: Int, bytes: Int) {
    let world = cluster.simulation.world
    let links =
      cluster.servers.flatMap { [world.traffic(from: id, to: $0), world.traffic(from: $0, to: id)] }
      + cluster.clients.flatMap {
        [world.traffic(ofRequestsFrom: $0, to: id), world.traffic(ofResponsesFrom: id, to: $0)]
      }
    return (links.reduce(0) { $0 + $1.messages }, links.reduce(0) { $0 + $1.bytes })
  }

  @Test("the busiest server's load falls with the number of groups, as documented")
  func load() throws {
    let loads = try [1, 2, 4, 6].map { count in
      var cluster = try cluster(groups: count, clients: 12)
      // Let the clients find the leaders and open their sessions first.
      try makeRandomCalls(perClient: 20, in: &cluster)
      let baseline = cluster
      try makeRandomCalls(perClient: 100, in: &cluster)
      func maxIncrease(_ measure: (ServerID, Cluster) -> Int) -> Int {
        cluster.servers.map { measure($0, cluster) - measure($0, baseline) }.max() ?? 0
      }
      return (
        groups: count, messages: maxIncrease { traffic(of: $0, in: $1).messages },
        bytes: maxIncrease { traffic(of: $0, in: $1).bytes }, entries: maxIncrease { $1.log($0).count }
      )
    }
    for load in loads { #expect(load.bytes * load.groups < loads[0].bytes * 3 / 2) }
    try note.checkTable(
      header: "| Groups | Messages | Kilobytes | Log entries | Share of one group's bytes |",
      rows: loads.map {
        "| \($0.groups) | \($0.messages) | \($0.bytes / 1000) | \($0.entries) | \(100 * $0.bytes / loads[0].bytes) % |"
      })
  }

  @Test("a move interrupts only its own shard, as documented")
  func move() throws {
    let rows = try [0, 100, 2000].map { kilobytes in
      var cluster = try cluster(groups: 2, clients: 13)
      // The keys a and m are in shard 1, which belongs to group 1. C2 uses it, and C3 to C13 use one other shard each.
      for key in ["a", "m"] {
        try perform(.store(StoreCommand.put(key, Array(repeating: 0, count: kilobytes * 500)).bytes), in: &cluster)
      }
      let keys = ["y"] + "bcdefghijkl".map { String($0) }
      cluster.setWorkload { client, _, _ in
        client == 1 ? nil : ShardCommand.store(StoreCommand.put(keys[client.number - 2], [1]).bytes).bytes
      }
      try cluster.run(for: .milliseconds(40))
      let moveCallIndex = cluster.call(ShardCommand.admin(.move(shard: 1, to: 2)).bytes, by: 1)
      let outage = try outage(in: &cluster)
      try cluster.run(for: .milliseconds(20))
      cluster.setWorkload(nil)
      try cluster.awaitEnd()
      func maxLatency(_ isIncluded: (ClientID) -> Bool) -> Duration {
        let calls = cluster.calls[moveCallIndex...].filter { isIncluded($0.client) }
        return calls.compactMap { $0.end?.duration(since: $0.start) }.max() ?? .zero
      }
      let movedShardLatency = maxLatency { $0 == 2 }
      let otherShardsLatency = maxLatency { $0.number > 2 }
      #expect(otherShardsLatency < movedShardLatency && outage < movedShardLatency)
      let durations = [outage, movedShardLatency, otherShardsLatency].map(\.inMilliseconds)
      return "| \(kilobytes) | \(durations.joined(separator: " | ")) |"
    }
    try note.checkTable(
      header: "| Kilobytes in the shard | No group serves it | Its slowest put | Other shards' slowest put |",
      rows: rows)
  }

  /// Runs until the new group has installed the moving shard, and returns the time since the old group froze it.
  private func outage(in cluster: inout Cluster) throws -> Duration {
    var freezeTime: Instant?
    let end = cluster.now + .seconds(5)
    while let step = try cluster.step(until: end) {
      for case (let response, 1) in step.responses {
        guard case .done(let bytes) = response.answer, let reply = ShardReply(bytes: bytes) else { continue }
        if case .contents = reply { freezeTime = step.time }
        if reply == .ok, let freezeTime { return step.time.duration(since: freezeTime) }
      }
    }
    throw Violation(.progress(.callsComplete), "The shard did not move.")
  }
}
