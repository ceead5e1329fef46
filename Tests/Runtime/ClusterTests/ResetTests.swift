import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster
@testable import raft

/// `RAFT RESET` forces a configuration that consists of the listed *survivors*, with the log of the server that
/// receives the command. It must be refused if that could discard a committed entry that a survivor has.
@Suite("Resetting a cluster that has lost its majority", .deadline, .serialized, .blocking)
struct ResetTests {
  /// Five servers, of which S1 and S2 survive. Only S2 has the last write.
  private func makeUnequalSurvivors(snapshot: Bool = false, restart: Bool = false, groups: Int = 1) throws
    -> TestCluster
  {
    let cluster = try TestCluster.onTestClock(of: 5, groups: groups)
    #expect(try cluster.makeLeader(5, thenSend: "SET k old") == "+OK")
    try cluster.awaitReplication()
    cluster.kill(1)
    for _ in 1...3 { #expect(try cluster.reply(from: 5, to: "SET k new") == "+OK") }
    try cluster.awaitReplication()
    if snapshot { #expect(try cluster.adminCommand(2, "SNAPSHOT") == "OK") }
    try cluster.run(until: { cluster.nodes[2]?.registry.deadline == nil }, "the folder record to be saved")

    for id in [3, 4, 5] as ServerSet { cluster.kill(id) }
    if restart { cluster.kill(2) }
    for id in (restart ? [1, 2] : [1]) as ServerSet { try cluster.start(id) }
    try cluster.awaitNoLeader()
    return cluster
  }

  @Test(
    "a reset at the survivor that lacks a write names the other survivor", arguments: [false, true], [false, true])
  func shorterLog(snapshot: Bool, restart: Bool) throws {
    let cluster = try makeUnequalSurvivors(snapshot: snapshot, restart: restart)
    let stateBefore = cluster.nodes[1]?.server.persistent
    let refusal = try cluster.adminCommand(1, "RESET 1 2")
    #expect(refusal.hasPrefix("-ERR") && refusal.hasSuffix("send the reset to S2"), "\(refusal)")
    #expect(cluster.nodes[1]?.server.persistent == stateBefore)

    #expect(try cluster.adminCommand(2, "RESET 1 2") == "OK")
    for id in [1, 2] as ServerSet {
      #expect(try cluster.makeLeader(id, thenSend: "GET k") == "new")
      #expect(try cluster.reply(from: id, to: "INCR n") == ":\(id.number)")
    }
  }

  @Test("a deposed leader's uncommitted entries do not prevent a reset, even if all servers have just crashed")
  func deposedLeader() throws {
    let cluster = try TestCluster.onTestClock(of: 5)
    #expect(try cluster.makeLeader(1, thenSend: "SET k old") == "+OK")
    try cluster.awaitReplication()

    // S1 appends entries that no other server receives.
    for id in [2, 3, 4, 5] as ServerSet { cluster.kill(id) }
    let deposedTerm = try #require(cluster.nodes[1]?.server.status.term)
    for _ in 1...9 { _ = cluster.nodes[1]?.propose([], expecting: deposedTerm) }
    try cluster.run(eventLoopTurns: 1)
    cluster.kill(1)

    // The others commit a write in a later term, and S2 receives it.
    for id in [3, 4, 5] as ServerSet { try cluster.start(id) }
    #expect(try cluster.reply(from: 3, to: "SET k new") == "+OK")
    try cluster.start(2)
    try cluster.awaitReplication()

    for id in cluster.servers { cluster.kill(id) }
    for id in [1, 2] as ServerSet { try cluster.start(id) }
    #expect(try cluster.adminCommand(1, "RESET 1 2").hasSuffix("send the reset to S2"))
    #expect(try cluster.adminCommand(2, "RESET 1 2") == "OK")
    #expect(try cluster.makeLeader(1, thenSend: "GET k") == "new")
  }

  @Test("a reset of one group does not stop an unlisted server that another group needs")
  func neededElsewhere() throws {
    let cluster = try makeUnequalSurvivors(groups: 2)
    #expect(try cluster.adminCommand(1, "RESET 1").hasPrefix("-ERR {S2} may have committed entries that S1 lacks"))
    #expect(try cluster.adminCommand(2, "RESET 2") == "OK")
    #expect(try cluster.reply(from: 2, to: "GET k") == "new")
  }

  @Test("a reset is refused while a listed survivor is down, and accepted without that survivor")
  func silentSurvivor() throws {
    let cluster = try makeUnequalSurvivors()
    cluster.kill(2)
    #expect(try cluster.adminCommand(1, "RESET 1 2").hasPrefix("-ERR cannot compare logs with {S2}"))
    #expect(try cluster.adminCommand(1, "RESET 1") == "OK")
    #expect(try cluster.reply(from: 1, to: "GET k") == "old")
    try cluster.start(2)
    try cluster.awaitLogLine("S2 was excluded when the cluster was reset")
  }

  @Test("a new server cannot count as a survivor, but can be added after the reset")
  func newServer() throws {
    let cluster = try makeUnequalSurvivors()
    try cluster.startJoining(6)
    #expect(try cluster.adminCommand(2, "RESET 2 6").hasPrefix("-ERR {S6} cannot vote without a log"))
    #expect(try cluster.adminCommand(2, "RESET 2") == "OK")
    #expect(try cluster.adminCommand(2, "ADD 6").hasPrefix("done"))
  }

  @Test("a reset is refused if a peer still has a leader")
  func livePeer() throws {
    let cluster = try TestCluster(of: 3, proxying: 3, clock: TestClock(), tick: .milliseconds(10))
    #expect(try cluster.makeLeader(1, thenSend: "SET k v") == "+OK")
    // Requests to S3 are lost, so its leader stickiness ends, but its own requests are answered.
    cluster.proxy?.requests = .cut
    try cluster.run(until: { cluster.nodes[3]?.server.membership?.isSticky == false }, "S3 to lose its leader")
    #expect(try cluster.adminCommand(3, "RESET 3").contains("reports that S1 is the leader"))
  }

  @Test("every group of a process can be reset in turn")
  func groups() throws {
    let cluster = try TestCluster.onTestClock(of: 5, groups: 2)
    let client = try cluster.connect(to: 1)
    func inEachGroup(_ command: String, expecting reply: String) throws {
      for group in 0..<2 {
        #expect(try cluster.reply(to: "SELECT \(group)", of: client) == "+OK")
        #expect(try cluster.reply(to: command, of: client) == reply)
      }
    }
    try inEachGroup("INCR n", expecting: ":1")
    try cluster.awaitReplication()
    for id in [3, 4, 5] as ServerSet { cluster.kill(id) }
    try cluster.awaitNoLeader()
    try inEachGroup("RAFT RESET 1 2", expecting: "OK")
    try inEachGroup("INCR n", expecting: ":2")
    #expect(cluster.nodes[2]?.registry.record.identity.reset.survivors == [1, 2])
  }

  @Test(
    "a server stops if a leader contradicts an entry that it knows to be committed", arguments: [false, true],
    [false, true])
  func overwrite(snapshot: Bool, restart: Bool) throws {
    let cluster = try makeUnequalSurvivors(snapshot: snapshot, restart: restart)
    let stateBefore = cluster.nodes[2]?.server.persistent.entries
    // Reset S1 directly, without the comparison of the logs that `RAFT RESET` makes.
    let uncheckedServer = try #require(cluster.nodes[1]?.servers[0])
    let (_, resetEffects) = uncheckedServer.server.resetPeers(to: [1, 2])
    uncheckedServer.effects.add(resetEffects)

    #expect(try cluster.awaitStopReason(of: 2).contains("but the leader S1 has a conflicting entry"))
    #expect(throws: ClusterFailure.self) { try cluster.start(2) }
    cluster.kill(1)
    // `--trust-folder` lets the stopped server start anyway.
    try cluster.start(2) { $0.trustsFolder = true }
    #expect(cluster.nodes[2]?.server.persistent.entries == stateBefore)
  }

  @Test("a peer's log and configuration are parsed from its status, whatever the configuration")
  func report() throws {
    let joint = Configuration(groups: [[1, 2], [2, 13]], learners: [7])
    for configuration in [.none, Configuration(voters: [1, 64], learners: [2]), joint] {
      let text = """
        # Raft\r\ncluster:term:1\r\nrole:follower\r\nleader:S13\r\nterm:9\r\nconfiguration:\(configuration)\r
        configuration_index:2\r\nlast_index:7\r\nlast_term:8\r\nknown_commit_index:5\r\nknown_commit_term:3\r
        timers:election, stickiness\r\n
        """
      let expected = PeerReport(
        term: 9, last: LogPosition(term: 8, index: 7), committed: LogPosition(term: 3, index: 5),
        configuration: Configuration(groups: configuration.groups), configurationIndex: 2, activeLeader: 13)
      #expect(PeerReport(status: text) == expected)
    }
  }
}
