import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// A server is *busy* if it needs more than an election timeout to apply its log, and then makes a poor leader,
/// because it cannot serve clients until it has caught up.
@Suite("Servers with unapplied entries", .deadline, .serialized, .blocking)
struct BacklogTests {
  /// A cluster that S1 leads, in which some servers are busy for an hour.
  private func makeCluster(busy: ServerSet) throws -> TestCluster {
    let cluster = try TestCluster(of: 3, clock: TestClock(), tick: .milliseconds(10)) {
      // S2's timer usually expires first.
      let timeout = Duration.milliseconds($0.id == 2 ? 600 : 900)
      $0.settings.election = ElectionSettings(
        timeout: .milliseconds(500)...timeout, heartbeatInterval: .milliseconds(100))
    }
    _ = try cluster.makeLeader(1, thenSend: "INCR n")
    try cluster.awaitReplication()
    for node in cluster.nodes.values {
      for id in busy { node.servers[0].backlog.markBusy(id, at: node.configuration.now() + .seconds(3600)) }
    }
    return cluster
  }

  @Test("a backlog is measured in time, and a peer's report that it is busy expires")
  func estimate() {
    var backlog = ApplyBacklog(NodeConfiguration.settings.election)
    backlog.recordWork(entries: 0, in: .milliseconds(10))
    #expect(!backlog.isLong(entries: 1000), "Expected a single slow step not to count.")
    // At 10 ms per entry, the threshold is 100 entries.
    backlog.recordWork(entries: 9, in: .milliseconds(90))
    #expect(backlog.isLong(entries: 101) && !backlog.isLong(entries: 99))
    backlog.finishWork()
    #expect(!backlog.isLong(entries: 1000))

    let now = MonotonicInstant.now
    backlog.markBusy(2, at: now)
    #expect(backlog.busyServers(at: now) == [2] && backlog.busyServers(at: now + .seconds(1)) == [])
  }

  @Test(
    "a transfer avoids a busy server, unless the leader is busy too",
    arguments: [([2], "", 3), ([2], "2", 1), ([2], "3", 3), ([2, 3], "", 1), ([1, 2], "", 3), ([1, 2, 3], "", 2)]
      as [(ServerSet, String, ServerID)])
  func transfer(busy: ServerSet, target: String, leader: ServerID) throws {
    let cluster = try makeCluster(busy: busy)
    let reply = try cluster.reply(from: 1, to: "RAFT TRANSFER \(target)")
    // S1 remains the leader exactly if it refuses the transfer.
    #expect((reply == "-TRYAGAIN \(busy) must first apply a backlog of entries") == (leader == 1))
    #expect(try cluster.reply(from: 1, to: "INCR n") == ":2" && cluster.leader == leader)
  }

  @Test("a transfer does not block writes for a server that is not busy but lacks much of the log")
  func laggingSuccessor() throws {
    let cluster = try makeCluster(busy: [2])
    // A server in quarantine stays connected, but accepts no entries.
    cluster.nodes[3]?.servers[0].quarantine = Quarantine(NodeConfiguration.settings)
    for _ in 1...9 {
      _ = try cluster.reply(from: 1, to: .respArray("SET", "a", String(repeating: "x", count: 1 << 19)))
    }
    #expect(try cluster.reply(from: 1, to: "RAFT TRANSFER") == "-TRYAGAIN {S2} must first apply a backlog of entries")
  }

  @Test("a busy server wins an election only if no other can", arguments: [[2], [2, 3]] as [ServerSet])
  func election(busy: ServerSet) throws {
    let cluster = try makeCluster(busy: busy)
    cluster.kill(1)
    try cluster.run(eventLoopTurns: 80)
    #expect(cluster.leader != 2)
    try cluster.run(until: { cluster.leader != nil }, "a leader")
    #expect(cluster.leader == 3 || busy.contains(3))
  }
}
