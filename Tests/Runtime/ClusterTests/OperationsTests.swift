import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster
@testable import raft

/// The procedures of `Notes/guides/operations.md`, and the operator mistakes that only another server can detect. Each
/// data folder has a random number, and those of the founders identify the cluster.
@Suite("Growing, backing up and restoring a cluster", .deadline, .serialized, .blocking)
struct OperationsTests {
  @Test("new servers that are started without --join join the existing cluster instead of founding one")
  func growth() throws {
    let cluster = try TestCluster.onTestClock(of: 1)
    #expect(try cluster.reply(from: 1, to: "SET a precious") == "+OK")
    cluster.kill(1)
    for id in [1, 2, 3] as ServerSet { try cluster.start(id, withAddressesOf: [1, 2, 3]) }
    for id in [2, 3] as ServerSet { try cluster.awaitLogLine("\(id) found an existing cluster") }
    cluster.kill(1)
    try cluster.run(eventLoopTurns: 300)
    #expect(cluster.leader == nil)
    try cluster.start(1)
    #expect(try cluster.adminCommand(1, "REPLACE 1 2 3") == "done, the voters are {S1, S2, S3}")
    #expect(try cluster.reply(from: 3, to: "GET a") == "precious")
  }

  @Test("a server with another cluster's log is rejected even if the cluster names and founder IDs match")
  func foreignLog() throws {
    let clock = TestClock()
    let cluster = try TestCluster(of: 2, clock: clock, tick: .milliseconds(10))
    // In its first minute, a new cluster would suspect that its own volumes are missing.
    clock.advance(by: .seconds(60))
    let otherCluster = try TestCluster.onTestClock(of: 2)
    #expect(try cluster.reply(from: 1, to: "SET a own") == "+OK")
    #expect(try otherCluster.reply(from: 1, to: "SET a foreign") == "+OK")
    try otherCluster.startJoining(3)
    #expect(try otherCluster.adminCommand(1, "ADD 3").hasPrefix("done"))
    otherCluster.kill(3)
    try FileManager.default.moveItem(at: otherCluster.folder(of: 3), to: cluster.folder(of: 3))
    try cluster.startJoining(3)
    #expect(try cluster.adminCommand(1, "ADD 3").hasPrefix("-ERR the log of S3 belongs to another cluster"))
    #expect(try cluster.reply(from: 2, to: "GET a") == "own")
  }

  @Test("a second cluster founded by new servers does not affect the first")
  func secondFounding() throws {
    let cluster = try TestCluster.onTestClock(of: 1)
    #expect(try cluster.reply(from: 1, to: "SET a precious") == "+OK")
    cluster.kill(1)
    for id in [2, 3] as ServerSet { try cluster.start(id, withAddressesOf: [2, 3]) }
    #expect(try cluster.reply(from: 2, to: "SET a other") == "+OK")
    try cluster.start(1)
    try cluster.awaitLogLine("the log of S1 belongs to another cluster. Keep both data folders")
    try cluster.run(eventLoopTurns: 100)
    #expect(try cluster.reply(from: 1, to: "GET a") == "precious")
  }

  @Test("a stale greeting from a server that has since founded another cluster does not merge the clusters")
  func lateGreeting() {
    var oldIdentity = ClusterIdentity(founders: [1], folders: [1: 11], isEstablished: true)
    var newIdentity = ClusterIdentity(founders: [1, 2, 3], folders: [2: 22, 3: 33])
    oldIdentity.merge(newIdentity, of: 2)
    newIdentity.isEstablished = true
    #expect(
      oldIdentity.verdict(of: 1, on: 2, with: newIdentity) != .accept
        && newIdentity.verdict(of: 2, on: 1, with: oldIdentity) != .accept)
  }

  @Test("founders that were started with --join by mistake can be restarted without it")
  func mistakenJoin() throws {
    let cluster = try TestCluster.onTestClock(of: 2, startingServers: false)
    for id in cluster.servers { try cluster.startJoining(id) }
    try cluster.run(until: { cluster.nodes[1]?.network.connected == [2] }, "the servers to connect")
    for id in cluster.servers { cluster.kill(id) }
    for id in cluster.servers { try cluster.start(id) }
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
  }

  @Test("learned addresses survive a restart, and a missing address is logged")
  func addresses() throws {
    let cluster = try TestCluster.onTestClock(of: 1)
    for id in [2, 3] as ServerSet { try cluster.start(id, withAddressesOf: [1, id]) { $0.isJoining = true } }
    #expect(try cluster.adminCommand(1, "REPLACE 2 3").hasPrefix("done"))
    #expect(try cluster.reply(from: 2, to: "SET a 1") == "+OK")
    for id in cluster.servers { cluster.kill(id) }
    for id in [2, 3] as ServerSet { try cluster.start(id, withAddressesOf: [id]) }
    #expect(try cluster.reply(from: 3, to: "GET a") == "1")

    cluster.kill(3)
    cluster.kill(2)
    try cluster.editOwnerFile(of: 2) { $0.addresses[3] = nil }
    try cluster.start(2, withAddressesOf: [2])
    try cluster.awaitLogLine("S2 has no address for S3")
  }

  @Test("a server whose folder was rolled back stops when a peer detects the rollback")
  func rollback() throws {
    let cluster = try TestCluster.onTestClock(of: 2)
    #expect(try cluster.reply(from: 1, to: "SET a old") == "+OK")
    let leader = try #require(cluster.leader)
    let follower = ServerID(3 - leader.number)
    try cluster.backUp(follower)
    #expect(try cluster.reply(from: 1, to: "SET a new") == "+OK")
    // The leader saves how far the follower's log has reached, so that it can detect the rollback after a restart.
    try cluster.run(until: { cluster.nodes[leader]?.registry.deadline == nil }, "the folder record to be saved")
    for id in cluster.servers { cluster.kill(id) }

    // Overwriting the files in place keeps the server from noticing that its folder is a copy.
    try cluster.restoreFolder(of: follower, inPlace: true)
    for id in cluster.servers { try cluster.start(id) }
    #expect(try cluster.awaitStopReason(of: follower).contains("its folder is out of date"))

    // The follower records the rollback, because the peer that detected it may be down at the next start.
    cluster.kill(leader)
    let failure = #expect(throws: ClusterFailure.self) { try cluster.start(follower) }
    #expect(failure?.description.contains("its folder is out of date") == true)
  }

  @Test("a server restored from a backup does not help elect a candidate that lacks an acknowledged write")
  func quarantine() throws {
    let cluster = try TestCluster.onTestClock(of: 3)
    #expect(try cluster.reply(from: 1, to: "SET a old") == "+OK")
    try cluster.awaitReplication()
    let leader = try #require(cluster.leader)
    let others = Array(cluster.servers.subtracting([leader]))
    let restored = others[0]
    let stale = others[1]
    cluster.kill(stale)

    // The leader loses its unsaved record of the followers' progress, so it cannot detect the rollback. Only the
    // quarantine protects the write: a server with a copied folder votes only after comparing logs with peers.
    for id in [leader, restored] { try cluster.backUp(id) }
    #expect(try cluster.reply(from: leader, to: "SET a new") == "+OK")
    for id in [leader, restored] { cluster.kill(id) }
    try Data(contentsOf: cluster.backup(of: leader).appending(path: "owner"))
      .write(to: cluster.folder(of: leader).appending(path: "owner"))

    try cluster.restoreFolder(of: restored)
    try cluster.start(restored)
    cluster.kill(restored)
    for id in others { try cluster.start(id) }
    try cluster.run(eventLoopTurns: 300)
    #expect(cluster.leader == nil)

    // After comparing logs with the former leader, the restored server still does not vote for the stale server.
    try cluster.start(leader)
    // The floor is set to the end of the most up-to-date log once enough peers have reported theirs.
    try cluster.run(until: { cluster.nodes[restored]?.servers[0].quarantine?.floor != nil }, "the logs to be compared")
    cluster.kill(leader)
    try cluster.run(eventLoopTurns: 300)
    #expect(cluster.leader == nil)

    try cluster.start(leader)
    for id in cluster.servers { #expect(try cluster.reply(from: id, to: "GET a") == "new") }
    try cluster.awaitLogLine("\(restored) has left quarantine")
  }

  @Test("the documented procedures for backup, server replacement and cluster restore work")
  func procedures() throws {
    let cluster = try TestCluster.onTestClock(of: 3)
    #expect(try cluster.reply(from: 1, to: "SET a saved") == "+OK")
    try cluster.awaitReplication()

    // Back up a server.
    cluster.kill(1)
    try cluster.backUp(1)
    try cluster.start(1)
    #expect(try cluster.reply(from: 1, to: "SET a later") == "+OK")

    // Replace a server.
    try cluster.killAndDeleteFolder(of: 3)
    #expect(try cluster.adminCommand(1, "REMOVE 3").hasPrefix("done"))
    try cluster.start(4, withAddressesOf: [1, 2, 4]) { $0.isJoining = true }
    #expect(try cluster.adminCommand(1, "ADD 4") == "done, the voters are {S1, S2, S4}")
    #expect(try cluster.reply(from: 4, to: "GET a") == "later")

    // Restore the cluster.
    for id in cluster.servers { cluster.kill(id) }
    try cluster.restoreFolder(of: 1)
    try cluster.start(1, withAddressesOf: [1, 2, 3])
    #expect(try cluster.adminCommand(1, "RESET 1") == "OK")
    for id in [5, 6] as ServerSet {
      try cluster.start(id, withAddressesOf: [1, id]) { $0.isJoining = true }
      #expect(try cluster.adminCommand(1, "ADD \(id.number)").hasPrefix("done"))
    }
    #expect(try cluster.reply(from: 6, to: "GET a") == "saved")
    #expect(try cluster.reply(from: 5, to: "SET a restored") == "+OK")

    // Returning servers of the old cluster cannot undo the restore, even S4, which was added after the backup.
    for id in [2, 4] as ServerSet {
      try cluster.start(id, withAddressesOf: [1, 2, 4])
      try cluster.awaitLogLine("if the reset was intended, stop \(id) and replace it")
    }
    #expect(try cluster.adminCommand(1, "ADD 4").hasPrefix("-ERR"))
    #expect(try cluster.reply(from: 1, to: "GET a") == "restored")
  }

  @Test("a server that joins with the wrong --groups reports the right value, and can use it", arguments: [1, 3])
  func wrongGroups(groups: Int) throws {
    let cluster = try TestCluster.onTestClock(of: 1, groups: 2)
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
    try cluster.start(2) {
      $0.isJoining = true
      $0.groups = groups
    }
    #expect(try cluster.awaitStopReason(of: 2).hasSuffix("restart S2 with --groups 2"))
    #expect(try cluster.adminCommand(1, "ADD 2").hasSuffix("restart S2 with --groups 2"))
    try cluster.startJoining(2)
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
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
    try cluster.awaitReplication()
    for id in cluster.servers {
      cluster.kill(id)
      try cluster.start(id) { $0.groups = 2 }
      #expect(try cluster.reply(from: id, to: "INCR a") == ":\(id.number + 1)")
    }
    let client = try cluster.connect(to: 3)
    #expect(try cluster.reply(to: "SELECT 1", of: client) == "+OK")
    #expect(try cluster.reply(to: "INCR a", of: client) == ":1")
  }

  @Test("a server can listen on one address and advertise another")
  func advertisedAddress() throws {
    let cluster = try TestCluster(of: 2, proxying: 2, startingServers: false)
    try cluster.start(1) { configuration in
      let ownAddresses = configuration.addresses.filter { $0.key == 1 }
      configuration = try NodeConfiguration(
        1, of: configuration.cluster, at: ownAddresses, redis: configuration.redis, folder: configuration.folder)
    }

    let proxy = try #require(cluster.proxy)
    var addresses = cluster.addresses
    addresses[2] = Address(host: "127.0.0.1", port: proxy.port)
    try cluster.start(2) { configuration in
      configuration = try NodeConfiguration(
        2, of: configuration.cluster, at: addresses, redis: configuration.redis, folder: configuration.folder)
      configuration.isJoining = true
      configuration.listen = cluster.addresses[2]
    }

    try cluster.run(until: { cluster.nodes[1]?.network.connected == [2] }, "S1 to reach S2")
    #expect(try cluster.adminCommand(1, "ADD 2").hasPrefix("done"))
    #expect(proxy.forwardedBytes > 0 && cluster.nodes[1]?.registry.record.addresses[2] == addresses[2])
  }

  @Test("a local cluster distinguishes new servers from servers that have lost their data")
  func localFolders() throws {
    let cluster = try TestCluster.onTestClock(of: 3)
    let root = cluster.folder(of: 1).deletingLastPathComponent()
    #expect(!LocalFolders(in: root).isNew(4), "Expected every server to be a founder while the cluster has no data.")
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
    try cluster.killAndDeleteFolder(of: 3)
    let folders = LocalFolders(in: root)
    #expect(try folders.count(nil) == 3)
    #expect((1...4).filter(folders.isLost) == [3] && (1...4).filter(folders.isNew) == [4])
  }
}
