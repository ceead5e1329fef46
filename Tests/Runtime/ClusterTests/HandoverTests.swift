import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// A server that is asked to stop first transfers the leadership of each group that it leads. `processes.py` tests the
/// signals that start this handover. `continueHandover` returns whether the server must keep waiting.
@Suite("Handing over leadership before a stop", .deadline, .serialized, .blocking)
struct HandoverTests {
  /// Runs the steps of `handOverLeadership`, whose own loop would keep the other servers from running, and then stops
  /// the server.
  private func stop(_ id: ServerID, in cluster: TestCluster) throws {
    let node = try #require(cluster.nodes[id])
    var ledGroups = node.servers.filter { $0.server.status.isLeader }
    try cluster.run(
      until: {
        ledGroups = ledGroups.filter(node.continueHandover)
        return ledGroups.isEmpty
      }, "the handover")
    cluster.kill(id)
  }

  @Test("every group has a new leader when the server stops")
  func allGroups() throws {
    let cluster = try TestCluster.onTestClock(of: 3, groups: 6)
    try cluster.run(until: { cluster.nodes.values.allSatisfy { (0..<6).allSatisfy($0.hasLeader) } }, "six leaders")
    try stop(try #require(cluster.leader), in: cluster)
    #expect(cluster.nodes.values.flatMap(\.servers).count { $0.server.status.isLeader } == 6)
  }

  @Test("the successor is a server that is running")
  func stoppedFollower() throws {
    let cluster = try TestCluster.ledByS1(of: 5)
    cluster.kill(2)
    try cluster.awaitLogLine("S1 lost its connection to S2")
    try stop(1, in: cluster)
    #expect(cluster.leader != nil && !cluster.logLines.contains("S1 is transferring leadership to S2"))
    #expect(try cluster.reply(from: 3, to: "INCR n") == ":1")
  }

  @Test("if the successor does not take over, the leader tries the other voter", arguments: [2, 3] as [ServerID])
  func unusableFollower(unusable: ServerID) throws {
    let cluster = try TestCluster.ledByS1(of: 3)
    // A server in quarantine stays connected, but ignores TimeoutNow.
    cluster.nodes[unusable]?.servers[0].quarantine = Quarantine(NodeConfiguration.settings)
    try stop(1, in: cluster)
    #expect(cluster.leader != nil && cluster.leader != unusable)
  }

  @Test("a leader without a successor does not wait", arguments: [1, 3])
  func noSuccessor(count: Int) throws {
    let cluster = try TestCluster.ledByS1(of: count)
    for id in cluster.servers where id != 1 { cluster.kill(id) }
    try cluster.run(eventLoopTurns: 3)
    let node = try #require(cluster.nodes[1])
    #expect(node.server.status.isLeader && !node.continueHandover(of: node.servers[0]))
  }

  @Test("a leader that has stepped down does not wait for servers that have stopped too")
  func wholeCluster() throws {
    let cluster = try TestCluster.ledByS1(of: 2)
    let node = try #require(cluster.nodes[1])
    #expect(node.continueHandover(of: node.servers[0]))

    try node.turn(waitingAtMost: .zero)
    while cluster.nodes[2]?.server.status.term == node.server.status.term { try cluster.nodes[2]?.turn() }
    while node.server.status.isLeader { try node.turn() }
    #expect(node.continueHandover(of: node.servers[0]))

    cluster.kill(2)
    try cluster.awaitLogLine("S1 lost its connection to S2")
    #expect(!node.continueHandover(of: node.servers[0]))
  }

  @Test("a leader gives up if its successor does not respond")
  func silentSuccessor() throws {
    let cluster = try TestCluster.ledByS1(of: 3)
    try cluster.nodes[1]?.handOverLeadership()
    #expect(cluster.logLines.last == "warning: S1 could not hand over its leadership in time")
  }
}
