import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// All groups of a process share one snapshot interval, which limits the total size of their logs in bytes.
@Suite("The budget for the logs of a process", .deadline, .serialized, .blocking)
struct LogBudgetTests {
  private static let interval = 1 << 20
  private let value = String(repeating: "x", count: 1 << 16)

  private func makeCluster(groups: Int) throws -> TestCluster {
    try TestCluster(of: 1, groups: groups, clock: TestClock(), tick: .milliseconds(10)) {
      $0.settings.snapshots.interval = Self.interval
    }
  }

  /// Stores `value` under each key, and lets the resulting snapshots finish.
  private func write(_ keys: [String], in group: GroupID, of cluster: TestCluster) throws {
    let client = try cluster.connect(to: 1)
    #expect(try cluster.reply(to: "SELECT \(group)", of: client) == "+OK")
    for key in keys {
      #expect(try cluster.reply(to: .respArray("SET", key, value), of: client) == "+OK")
      try awaitSnapshots(of: cluster)
    }
  }

  private func awaitSnapshots(of cluster: TestCluster) throws {
    let servers = try #require(cluster.nodes[1]).servers
    try cluster.run(until: { !servers.contains { $0.snapshots.isDue || $0.snapshots.job != nil } }, "the snapshots")
  }

  /// The bytes of entries in each group's log.
  private func logSizes(of cluster: TestCluster) throws -> [Int] {
    try #require(cluster.nodes[1]).servers.map { $0.server.persistent.entries.reduce(0) { $0 + $1.size } }
  }

  @Test("groups that each stay below the snapshot interval stay below it together, also after a restart")
  func sharedBudget() throws {
    let cluster = try makeCluster(groups: 6)
    for group in 0..<6 {
      try write(Array(repeating: "a", count: 7), in: group, of: cluster)
      #expect(try logSizes(of: cluster).reduce(0, +) < Self.interval)
    }
    cluster.kill(1)
    try cluster.start(1)
    try write(Array(repeating: "a", count: 7), in: 0, of: cluster)
    #expect(try logSizes(of: cluster).reduce(0, +) < Self.interval)
  }

  @Test("an active group does not make an idle one take snapshots")
  func idleGroup() throws {
    let cluster = try makeCluster(groups: 2)
    try write(["a"], in: 0, of: cluster)
    try write(Array(repeating: "a", count: 30), in: 1, of: cluster)
    #expect(cluster.nodes[1]?.servers.map { $0.server.base != .origin } == [false, true])
  }

  @Test("a large state is not written again until its log is as large")
  func largeState() throws {
    let cluster = try makeCluster(groups: 2)
    try write((1...32).map { "k\($0)" }, in: 0, of: cluster)
    #expect(try cluster.reply(from: 1, to: "RAFT SNAPSHOT") == "OK")
    try write(Array(repeating: "k1", count: 24), in: 0, of: cluster)
    #expect(try logSizes(of: cluster)[0] > 24 * value.count)
  }

  @Test("deleting the data frees its snapshot", arguments: [1, 2])
  func deletedData(groups: Int) throws {
    let cluster = try makeCluster(groups: groups)
    try write((1...40).map { "k\($0)" }, in: 0, of: cluster)
    #expect(try cluster.reply(from: 1, to: "RAFT SNAPSHOT") == "OK")
    #expect(try cluster.reply(from: 1, to: "FLUSHDB") == "+OK")
    try cluster.run(eventLoopTurns: 100)
    try awaitSnapshots(of: cluster)
    #expect(try #require(cluster.nodes[1]?.server.persistent.snapshot).data.count < 10_000)
  }
}
