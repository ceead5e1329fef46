import TestTraits
import Testing
import Vocabulary

@testable import Topologies

/// A topology defines the servers to which each server forwards entries. The comparisons in
/// `Notes/reference/benchmarks.md` come from the simulator. `RAFTLABS_TELL=1` regenerates them.
///
/// The suite is serialized because two tests rewrite that file.
@Suite("Topologies", .deadline, .serialized)
struct TopologyTests {
  /// The document whose tables must match the measurements.
  private let note = MeasuredNote("Notes/reference/benchmarks.md")
  private static let costs = ReplicationCost.all

  /// Seven servers on links of 1 ms. A commit takes one hop per level of the topology, and one for the acknowledgement.
  @Test(
    "latency depends on the number of hops, and traffic on the number of copies that a server sends",
    arguments: [("Raft", 2, 6), ("fan-out", 2, 6), ("tree", 3, 2), ("chain", 7, 1)])
  func costs(name: String, hops: Int, copies: Int) throws {
    let cost = try #require(Self.costs.first { $0.name == name })
    #expect(cost.latency == .milliseconds(hops))
    // A command has 1024 bytes; headers add less than a tenth.
    #expect((copies * 1024..<copies * 1126).contains(cost.bytesOfBusiest))
    // Only Raft does not wait for the slow server, whose two hops take 19 ms longer each.
    #expect(cost.latencyWithSlowServer - cost.latency == .milliseconds(name == "Raft" ? 0 : 38))
  }

  @Test("the table in benchmarks.md matches the measured figures")
  func figures() throws {
    let header = "| Topology | Commit latency | With one slow server | Sent by the busiest server | Limit at 1 Gbit/s |"
    let rows = Self.costs.map { cost in
      // 1 Gbit/s is 125,000 kB/s.
      let thousandsPerSecond = 125_000 / max(1, cost.bytesOfBusiest)
      let name = cost.name == "Raft" ? cost.name : "Wait-for-all \(cost.name)"
      return "| \(name) | \(cost.latency.inMilliseconds) | \(cost.latencyWithSlowServer.inMilliseconds) | "
        + "\(cost.bytesOfBusiest) bytes | \(thousandsPerSecond),000 entries/s |"
    }
    try note.checkTable(header: header, rows: rows)
  }

  /// braft's documentation compares four ways to replicate a client's write, and calls them *replication models*.
  /// Unlike the topologies above, they are simulated with a client and with disks.
  @Test("the table of braft's models in benchmarks.md matches the measured figures")
  func modelFigures() throws {
    func row<Model: ReplicationModel>(_ name: String, _: Model.Type) throws -> String {
      let latencies = try [[], [1], [2], [3]].map { try ModelCluster<Model>.writeLatency(slow: $0).inMilliseconds }
      let percent = Int((try ModelCluster<Model>.throughputLimit() * 100).rounded())
      return "| \(name) | \(latencies.joined(separator: " | ")) | \(percent) % |"
    }
    try note.checkTable(
      header: "| Model | Write latency | S1 slow | S2 slow | S3 slow | Throughput limit |",
      rows: [
        row("Basic chain", BasicChain.self), row("Pipelined chain", PipelinedChain.self),
        row("Majority tree", MajorityTree.self), row("Client fan-out", ClientFanOut.self),
      ])
  }
}
