import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("A follower that cannot keep up", .deadline, .serialized, .blocking)
struct BackpressureTests {
  private let entry = Entry(term: 1, .command([UInt8](repeating: 0, count: 1 << 20)))

  /// Delivers one committed entry of 1 MiB from S1 to a follower, without giving it time to apply any.
  private func deliverEntry(to node: Node<TestCluster.Server>) throws {
    let last = node.server.status.last
    let request = AppendEntries(term: 1, previous: last, entries: [entry], commitIndex: last.index.next)
    node.servers[0].messages = [(.appendEntries(request), from: 1)]
    node.applyBackpressure()
    node.servers[0].handleMessages(within: &node.space.credit)
    try node.performEffects()
  }

  @Test("a follower declines entries once 32 MiB are waiting, and accepts them again when it has applied those")
  func backlogLimit() throws {
    let cluster = try TestCluster(of: 3, clock: TestClock())
    try cluster.awaitFounding()
    for id in [1, 3] as ServerSet { cluster.kill(id) }
    let node = try #require(cluster.nodes[2])
    for _ in 1...40 { try deliverEntry(to: node) }
    #expect(node.server.status.last.index == 32)
    #expect(cluster.logLines.count { $0.hasPrefix("S2 is declining new entries") } == 1)

    try cluster.run(until: { node.server.status.commitIndex == 32 }, "S2 to apply its backlog")
    try deliverEntry(to: node)
    #expect(node.server.status.last.index == 33)
  }

  @Test("the quorum commits without a follower that declines, and the follower catches up without an election")
  func quorum() throws {
    let cluster = try TestCluster.ledByS1(of: 3)
    let initialStatus = try #require(cluster.nodes[3]).server.status
    let client = try cluster.connect(to: 1)
    for number in 1...10 {
      client.send("INCR n")
      try run(cluster, withFullBacklogAt: 3) { client.pollReplyCount() > 0 }
      #expect(client.takeReply() == ":\(number)")
    }
    #expect(cluster.nodes[3]?.server.status.last == initialStatus.last)
    try cluster.awaitReplication()
    #expect(cluster.nodes[3]?.server.status.term == initialStatus.term)
  }

  @Test("a leader whose only follower declines keeps its leadership, and commits once there is room")
  func neededFollower() throws {
    let cluster = try TestCluster.ledByS1(of: 3)
    cluster.kill(2)
    let term = cluster.nodes[1]?.server.status.term
    let client = try cluster.connect(to: 1)
    client.send("INCR n")
    let now = try #require(cluster.nodes[1]).configuration.now
    let end = now() + .seconds(3)
    try run(cluster, withFullBacklogAt: 3) { now() > end }
    #expect(client.pollReplyCount() == 0 && cluster.leader == 1)

    try cluster.run(until: { client.pollReplyCount() > 0 }, "the command to commit")
    #expect(client.takeReply() == ":1" && cluster.nodes[1]?.server.status.term == term)
  }

  /// Runs the cluster while one server's backlog of unapplied entries is held at 64 MiB, which is above its limit.
  private func run(_ cluster: TestCluster, withFullBacklogAt id: ServerID, until condition: () -> Bool) throws {
    let hosted = try #require(cluster.nodes[id]).servers[0]
    defer { hosted.space.oldBacklog = 0 }
    try cluster.run(
      until: {
        // Pretend that entries are waiting to be applied, and that they have grown by this many bytes.
        hosted.hasWork = true
        hosted.space.oldBacklog = -1 << 26
        return condition()
      }, "progress while \(id) declines entries")
  }
}
