import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// The script `processes.py`, which tests real processes, has the cases that need a hosts file
/// and the warnings about addresses.
@Suite("Connections that fail", .deadline, .serialized, .blocking)
struct ConnectionFailureTests {
  @Test("a failure is logged with its address and cause, once for each outage")
  func loggedOnce() throws {
    let cluster = try TestCluster.onTestClock(of: 2, startingServers: false)
    let line = "S1 has no connection to S2 at \(try #require(cluster.addresses[2])): Connection refused"
    try cluster.start(1)
    try cluster.run(eventLoopTurns: 500)
    #expect(cluster.logLines.filter { $0.contains("no connection") } == [line])

    try cluster.start(2)
    try cluster.awaitLogLine("S1 connected to S2")
    cluster.kill(2)
    try cluster.run(eventLoopTurns: 500)
    #expect(cluster.logLines.count { $0 == line } == 2)
  }

  @Test("a server reconnects to a restarted peer without waiting for its backoff")
  func restartedPeer() throws {
    let clock = TestClock()
    let cluster = try TestCluster(of: 2, clock: clock, startingServers: false)
    try cluster.start(1)
    for _ in 1...10 {
      clock.advance(by: .seconds(1))
      try cluster.run(eventLoopTurns: 3)
    }
    clock.advance(by: .milliseconds(20))
    try cluster.start(2)
    try cluster.awaitLogLine("S1 connected to S2")
  }

  @Test("a cluster on loopback causes no warning about its addresses")
  func loopback() throws {
    let cluster = try TestCluster.onTestClock(of: 3)
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
    #expect(!cluster.logLines.contains { $0.hasPrefix("warning") })
  }

  @Test("the leader postpones a removal that would leave it dependent on a server that has just crashed")
  func removal() throws {
    let cluster = try TestCluster.ledByS1(of: 3)
    cluster.kill(3)
    try cluster.awaitLogLine("S1 lost its connection to S3")
    for command in ["REMOVE 2", "REMOVE 1", "REPLACE 1 3"] {
      let reply = try cluster.reply(from: 1, to: "RAFT \(command)")
      #expect(reply.hasPrefix("-TRYAGAIN") && reply.hasSuffix("the leader cannot reach {S3}"), "\(reply)")
    }
    #expect(try cluster.reply(from: 1, to: "RAFT REMOVE 3") == "done, the voters are {S1, S2}")
  }

  @Test("the leader accepts a removal after which a majority is still reachable")
  func safeRemoval() throws {
    let cluster = try TestCluster.ledByS1(of: 5)
    cluster.kill(5)
    try cluster.awaitLogLine("S1 lost its connection to S5")
    #expect(try cluster.reply(from: 1, to: "RAFT REMOVE 2") == "done, the voters are {S1, S3, S4, S5}")
  }
}
