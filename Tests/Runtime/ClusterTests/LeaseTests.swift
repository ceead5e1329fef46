import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("Leases on real servers", .deadline, .serialized, .blocking)
struct LeaseTests {
  private let cluster: TestCluster

  init() throws { cluster = try TestCluster.onTestClock(of: 3, startingServers: false) }

  /// Restarts a server with this minimum election timeout. Only S1 uses leases.
  private func restart(_ id: ServerID, timeout: Duration) throws {
    cluster.kill(id)
    try cluster.start(id) {
      $0.settings.reads.mode = id == 1 ? .lease : .readIndex
      $0.settings.election = ElectionSettings(timeout: timeout...timeout * 2, heartbeatInterval: .milliseconds(100))
    }
  }

  /// Whether S1 would answer a read without contacting anyone.
  private var hasLease: Bool {
    guard var copy = cluster.nodes[1]?.server else { return false }
    let read = Request(number: 1, .command(Batch([]).bytes, in: .zero), consistency: .linearizable)
    return copy.receive(read, from: 1).contains {
      if case .respond(let response, _) = $0, case .done = response.answer { true } else { false }
    }
  }

  @Test("a leader uses leases unless a follower in its quorum has a shorter election timeout")
  func rollingChange() throws {
    for id in cluster.servers { try restart(id, timeout: .seconds(1)) }
    #expect(try cluster.makeLeader(1, thenSend: "SET a 1") == "+OK")
    cluster.kill(3)
    try cluster.run(eventLoopTurns: 50)
    try cluster.run(until: { hasLease }, "a lease with equal timeouts")
    #expect(!cluster.logLines.contains { $0.contains("ReadIndex") })

    try restart(2, timeout: .milliseconds(500))
    #expect(try cluster.makeLeader(1, thenSend: "SET a 2") == "+OK")
    for _ in 1...100 {
      try cluster.run(eventLoopTurns: 1)
      try #require(!hasLease)
    }
    #expect(try cluster.reply(from: 1, to: "GET a") == "2")
    let line = "S1 falls back from leases to ReadIndex, because its election timeout is 1000 ms and S2's is only 500 ms"
    #expect(cluster.logLines.filter { $0.contains("ReadIndex") } == [line])

    try restart(2, timeout: .seconds(2))
    try cluster.run(until: { hasLease }, "a lease with a follower whose timeout is longer")
  }

  @Test("a reply from a follower whose timeout is unknown ends the lease")
  func unknownTimeout() throws {
    for id in cluster.servers { try restart(id, timeout: .seconds(1)) }
    _ = try cluster.makeLeader(1, thenSend: "SET a 1")
    cluster.kill(3)
    let node = try #require(cluster.nodes[1])
    try cluster.run(until: { hasLease && !node.network.connected.contains(3) }, "a lease without S3")
    // The node makes this check when it receives a reply from S3.
    node.checkLeases(of: node.servers[0], against: 3)
    #expect(!hasLease)
    #expect(cluster.logLines.last?.hasSuffix("S3's is unknown") == true)
  }
}
