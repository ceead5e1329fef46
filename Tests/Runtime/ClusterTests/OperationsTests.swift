import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster
@testable import raft

/// The procedures of `Notes/guides/operations.md`, and the mistakes that only another server can notice.
@Suite("Growing, backing up and restoring a cluster", .deadline, .serialized, .blocking)
struct OperationsTests {
  @Test("new servers that are started without --join join the existing cluster instead of founding one")
  func growth() throws {
    let cluster = try TestCluster.onTestClock(of: 1)
    #expect(try cluster.ask(1, "SET a precious") == "+OK")
    cluster.kill(1)
    for id in [1, 2, 3] as ServerSet { try cluster.start(id, naming: [1, 2, 3]) }
    for id in [2, 3] as ServerSet { try cluster.awaitLogLine("\(id) found an existing cluster") }
    cluster.kill(1)
    try cluster.run(turns: 300)
    #expect(cluster.leader == nil)
    try cluster.start(1)
    #expect(try cluster.adminCommand(1, "REPLACE 1 2 3") == "done, the voters are {S1, S2, S3}")
    #expect(try cluster.ask(3, "GET a") == "precious")
  }

  @Test("a server with another cluster's log is rejected even if the cluster names and founder IDs match")
  func foreignLog() throws {
    let (cluster, other) = (try TestCluster.onTestClock(of: 2), try TestCluster.onTestClock(of: 2))
    #expect(try cluster.ask(1, "SET a own") == "+OK")
    #expect(try other.ask(1, "SET a foreign") == "+OK")
    try other.join(3)
    #expect(try other.adminCommand(1, "ADD 3").hasPrefix("done"))
    other.kill(3)
    try FileManager.default.moveItem(at: other.folder(of: 3), to: cluster.folder(of: 3))
    try cluster.join(3)
    #expect(try cluster.adminCommand(1, "ADD 3").hasPrefix("-ERR the log of S3 belongs to another cluster"))
    #expect(try cluster.ask(2, "GET a") == "own")
  }

  @Test("a second cluster founded by new servers does not affect the first")
  func secondFounding() throws {
    let cluster = try TestCluster.onTestClock(of: 1)
    #expect(try cluster.ask(1, "SET a precious") == "+OK")
    cluster.kill(1)
    for id in [2, 3] as ServerSet { try cluster.start(id, naming: [1, 2, 3]) }
    #expect(try cluster.ask(2, "SET a other") == "+OK")
    try cluster.start(1)
    try cluster.awaitLogLine("the log of S1 belongs to another cluster")
    try cluster.run(turns: 100)
    #expect(try cluster.ask(1, "GET a") == "precious")
  }

  @Test("a stale greeting from a server that has since founded another cluster does not merge the clusters")
  func lateGreeting() {
    var old = ClusterIdentity(founders: [1], folders: [1: 11], isEstablished: true)
    var new = ClusterIdentity(founders: [1, 2, 3], folders: [2: 22, 3: 33])
    old.merge(new, of: 2)
    new.isEstablished = true
    #expect(old.verdict(of: 1, on: 2, with: new) != .accept && new.verdict(of: 2, on: 1, with: old) != .accept)
  }

  @Test("founders that were started with --join by mistake can be restarted without it")
  func mistakenJoin() throws {
    let cluster = try TestCluster.onTestClock(of: 2, starts: false)
    for id in cluster.servers { try cluster.join(id) }
    try cluster.run(until: { cluster.nodes[1]?.network.connected == [2] }, "the servers to connect")
    for id in cluster.servers { cluster.kill(id) }
    for id in cluster.servers { try cluster.start(id) }
    #expect(try cluster.ask(1, "SET a 1") == "+OK")
  }

  @Test("learned addresses survive a restart, and a missing address is logged")
  func addresses() throws {
    let cluster = try TestCluster.onTestClock(of: 1)
    for id in [2, 3] as ServerSet { try cluster.start(id, naming: [1, id]) { $0.isJoining = true } }
    #expect(try cluster.adminCommand(1, "REPLACE 2 3").hasPrefix("done"))
    #expect(try cluster.ask(2, "SET a 1") == "+OK")
    for id in cluster.servers { cluster.kill(id) }
    for id in [2, 3] as ServerSet { try cluster.start(id, naming: [id]) }
    #expect(try cluster.ask(3, "GET a") == "1")
    cluster.kill(3)
    cluster.kill(2)
    try cluster.editRecord(of: 2) { $0.addresses[3] = nil }
    try cluster.start(2, naming: [2])
    try cluster.awaitLogLine("S2 has no address for S3")
  }

  @Test("a server whose folder was rolled back stops when a peer detects the rollback")
  func rollback() throws {
    let cluster = try TestCluster.onTestClock(of: 2)
    #expect(try cluster.ask(1, "SET a old") == "+OK")
    let leader = try #require(cluster.leader)
    let follower = ServerID(3 - leader.number)
    try cluster.backUp(follower)
    #expect(try cluster.ask(1, "SET a new") == "+OK")
    // The leader saves what it has seen, and still knows it after a restart.
    try cluster.run(until: { cluster.nodes[leader]?.registry.deadline == nil }, "the folder record to be saved")
    for id in cluster.servers { cluster.kill(id) }
    try cluster.restore(follower, inPlace: true)
    for id in cluster.servers { try cluster.start(id) }
    #expect(try cluster.reasonToStop(of: follower).contains("its folder is out of date"))
    // It remembers, because the peer may be down next time.
    cluster.kill(leader)
    let failure = #expect(throws: ClusterFailure.self) { try cluster.start(follower) }
    #expect(failure?.description.contains("its folder is out of date") == true)
  }

  @Test("a server restored from a backup does not help elect a candidate that lacks an acknowledged write")
  func quarantine() throws {
    let cluster = try TestCluster.onTestClock(of: 3)
    #expect(try cluster.ask(1, "SET a old") == "+OK")
    try cluster.awaitReplication()
    let leader = try #require(cluster.leader)
    let others = Array(cluster.servers.subtracting([leader]))
    let (restored, stale) = (others[0], others[1])
    cluster.kill(stale)
    // The leader loses the watermarks that it has not saved, so only the quarantine stands in the way.
    for id in [leader, restored] { try cluster.backUp(id) }
    #expect(try cluster.ask(leader, "SET a new") == "+OK")
    for id in [leader, restored] { cluster.kill(id) }
    try Data(contentsOf: cluster.backup(of: leader).appending(path: "owner"))
      .write(to: cluster.folder(of: leader).appending(path: "owner"))
    try cluster.restore(restored)
    try cluster.start(restored)
    cluster.kill(restored)
    for id in others { try cluster.start(id) }
    try cluster.run(turns: 300)
    #expect(cluster.leader == nil)
    // Having met the former leader, it does not support the stale server either.
    try cluster.start(leader)
    try cluster.run(until: { cluster.nodes[restored]?.servers[0].quarantine?.floor != nil }, "the logs to be compared")
    cluster.kill(leader)
    try cluster.run(turns: 300)
    #expect(cluster.leader == nil)
    try cluster.start(leader)
    for id in cluster.servers { #expect(try cluster.ask(id, "GET a") == "new") }
    try cluster.awaitLogLine("\(restored) has left quarantine")
  }

  @Test("the documented procedures for backup, server replacement and cluster restore work")
  func procedures() throws {
    let cluster = try TestCluster.onTestClock(of: 3)
    #expect(try cluster.ask(1, "SET a saved") == "+OK")
    try cluster.awaitReplication()
    // Back up a server.
    cluster.kill(1)
    try cluster.backUp(1)
    try cluster.start(1)
    #expect(try cluster.ask(1, "SET a later") == "+OK")
    // Replace a server.
    try cluster.destroy(3)
    #expect(try cluster.adminCommand(1, "REMOVE 3").hasPrefix("done"))
    try cluster.start(4, naming: [1, 2, 4]) { $0.isJoining = true }
    #expect(try cluster.adminCommand(1, "ADD 4") == "done, the voters are {S1, S2, S4}")
    #expect(try cluster.ask(4, "GET a") == "later")
    // Restore the cluster.
    for id in cluster.servers { cluster.kill(id) }
    try cluster.restore(1)
    try cluster.start(1, naming: [1, 2, 3])
    #expect(try cluster.adminCommand(1, "RESET 1") == "OK")
    for id in [5, 6] as ServerSet {
      try cluster.start(id, naming: [1, id]) { $0.isJoining = true }
      #expect(try cluster.adminCommand(1, "ADD \(id.number)").hasPrefix("done"))
    }
    #expect(try cluster.ask(6, "GET a") == "saved")
    #expect(try cluster.ask(5, "SET a restored") == "+OK")
    // Servers of the old cluster that come back cannot undo that, even one that the backup has never heard of.
    for id in [2, 4] as ServerSet {
      try cluster.start(id, naming: [1, 2, 4])
      try cluster.awaitLogLine("if the reset was intended, stop \(id) and replace it")
    }
    #expect(try cluster.adminCommand(1, "ADD 4").hasPrefix("-ERR"))
    #expect(try cluster.ask(1, "GET a") == "restored")
  }

  @Test("a server that joins with the wrong --groups is told the right value, and can use it", arguments: [1, 3])
  func wrongGroups(groups: Int) throws {
    let cluster = try TestCluster.onTestClock(of: 1, groups: 2)
    #expect(try cluster.ask(1, "SET a 1") == "+OK")
    try cluster.start(2) { ($0.isJoining, $0.groups) = (true, groups) }
    #expect(try cluster.reasonToStop(of: 2).hasSuffix("restart S2 with --groups 2"))
    #expect(try cluster.adminCommand(1, "ADD 2").hasSuffix("restart S2 with --groups 2"))
    try cluster.join(2)
    try cluster.run(until: { cluster.nodes[1]?.network.connected == [2] }, "S2 to connect")
    let client = try cluster.connect(to: 1)
    for group in 0..<2 {
      #expect(try cluster.reply(to: "SELECT \(group)", of: client) == "+OK")
      #expect(try cluster.reply(to: "RAFT ADD 2", of: client) == "done, the voters are {S1, S2}")
    }
  }

  @Test("groups can be added by restarting one server at a time")
  func moreGroups() throws {
    let cluster = try TestCluster.onTestClock(of: 3)
    #expect(try cluster.ask(1, "SET a 1") == "+OK")
    try cluster.awaitReplication()
    for id in cluster.servers {
      cluster.kill(id)
      try cluster.start(id) { $0.groups = 2 }
      #expect(try cluster.ask(id, "INCR a") == ":\(id.number + 1)")
    }
    let client = try cluster.connect(to: 3)
    #expect(try cluster.reply(to: "SELECT 1", of: client) == "+OK")
    #expect(try cluster.reply(to: "INCR a", of: client) == ":1")
  }

  @Test("a server can listen on one address and advertise another")
  func advertisedAddress() throws {
    let cluster = try TestCluster(of: 2, linking: 2, starts: false)
    try cluster.start(1) { configuration in
      let own = configuration.addresses.filter { $0.key == 1 }
      configuration = try NodeConfiguration(
        1, of: configuration.cluster, at: own, redis: configuration.redis, folder: configuration.folder)
    }
    let link = try #require(cluster.link)
    var addresses = cluster.addresses
    addresses[2] = Address(host: "127.0.0.1", port: link.port)
    try cluster.start(2) { configuration in
      configuration = try NodeConfiguration(
        2, of: configuration.cluster, at: addresses, redis: configuration.redis, folder: configuration.folder)
      (configuration.isJoining, configuration.listen) = (true, cluster.addresses[2])
    }
    try cluster.run(until: { cluster.nodes[1]?.network.connected == [2] }, "S1 to reach S2")
    #expect(try cluster.adminCommand(1, "ADD 2").hasPrefix("done"))
    #expect(link.forwarded > 0 && cluster.nodes[1]?.registry.record.addresses[2] == addresses[2])
  }

  @Test("a local cluster distinguishes new servers from servers that have lost their data")
  func localFolders() throws {
    let cluster = try TestCluster.onTestClock(of: 3)
    let root = cluster.folder(of: 1).deletingLastPathComponent()
    #expect(!LocalFolders(in: root).isNew(4), "Expected every server to be a founder while the cluster has no data.")
    #expect(try cluster.ask(1, "SET a 1") == "+OK")
    try cluster.destroy(3)
    let folders = LocalFolders(in: root)
    #expect(try folders.count(nil) == 3)
    #expect((1...4).filter(folders.isLost) == [3] && (1...4).filter(folders.isNew) == [4])
  }
}
