import CourseTestSupport
import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// A copied data folder may lack votes and entries that its server has acknowledged, so a server that starts from one
/// does not vote until it has compared logs with enough peers. A *duplicate* is a second process with an existing
/// server's ID.
@Suite("Copied folders and duplicate servers", .deadline, .serialized, .blocking)
struct CopiedFolderTests {
  /// Three servers that have stored a key. S3 is stopped and has a backup.
  private func makeCluster(groups: Int = 1) throws -> TestCluster {
    let cluster = try TestCluster.onTestClock(of: 3, groups: groups)
    #expect(try cluster.makeLeader(1, thenSend: "SET k saved") == "+OK")
    try cluster.awaitReplication()
    cluster.kill(3)
    try cluster.backUp(3)
    return cluster
  }

  // MARK: Quarantine

  @Test("changing a folder's metadata or name does not make it a copy")
  func metadata() throws {
    let cluster = try makeCluster()
    let fileManager = FileManager.default
    let folder = cluster.folder(of: 3)
    let lock = folder.appending(path: "lock")
    let attributes: [FileAttributeKey: Any] = [
      .posixPermissions: 0o600, .ownerAccountID: getuid(), .modificationDate: Date() + 60,
    ]
    try fileManager.setAttributes(attributes, ofItemAtPath: lock.path)
    try fileManager.linkItem(at: lock, to: folder.appendingPathExtension("link"))
    try fileManager.moveItem(at: folder, to: folder.appendingPathExtension("moved"))
    try fileManager.moveItem(at: folder.appendingPathExtension("moved"), to: folder)

    cluster.kill(2)
    try cluster.start(3)
    #expect(try cluster.httpBody("/metrics", of: 3).contains(/raft_quarantined\{.*\} 0/))
    #expect(try cluster.reply(from: 3, to: "SET k v") == "+OK")
  }

  @Test("a quarantine names the current voters that it waits for, and ends when they are reachable")
  func replacedVoter() throws {
    let cluster = try makeCluster()
    try cluster.startJoining(4)
    #expect(try cluster.adminCommand(1, "ADD 4").hasPrefix("done"))
    #expect(try cluster.adminCommand(1, "REMOVE 2").hasPrefix("done"))
    for id in [2, 4] as ServerSet { cluster.kill(id) }

    try cluster.restoreFolder(of: 3)
    try cluster.start(3, withAddressesOf: [1, 2, 3])
    try cluster.awaitLogLine("S3 is in quarantine, waiting to hear from {S4}")
    #expect(cluster.nodes[3]?.status.text.contains("quarantined:1\r\nquarantine_waits_for:{S4}\r\n") == true)
    let metrics = try cluster.httpBody("/metrics", of: 3)
    #expect(metrics.contains(/raft_quarantined\{.*\} 1/) && metrics.contains(#"quarantine_waits_for="{S4}""#))

    try cluster.startJoining(4)
    try cluster.awaitLogLine("S3 has left quarantine")
    cluster.kill(1)
    #expect(try cluster.reply(from: 3, to: "GET k") == "saved")
  }

  @Test("a quarantine also waits for voters that were added after the copy was made")
  func addedVoters() throws {
    let cluster = try makeCluster()
    for id in [4, 5] as ServerSet {
      try cluster.startJoining(id)
      #expect(try cluster.adminCommand(1, "ADD \(id.number)").hasPrefix("done"))
    }
    for id in [4, 5] as ServerSet { cluster.kill(id) }
    try cluster.restoreFolder(of: 3)
    try cluster.start(3)
    try cluster.awaitLogLine("S3 is in quarantine, waiting to hear from {S4, S5}")
  }

  @Test("a reset ends the quarantine of the other survivors")
  func resetInQuarantine() throws {
    let cluster = try makeCluster()
    cluster.kill(2)
    try cluster.restoreFolder(of: 3)
    try cluster.start(3)
    try cluster.awaitNoLeader()
    #expect(try cluster.adminCommand(1, "RESET 1 3") == "OK")
    #expect(try cluster.makeLeader(3, thenSend: "GET k") == "saved")
  }

  // MARK: Duplicate servers

  @Test("a copy at a new address does not contact the addresses that it has saved")
  func savedAddresses() throws {
    let cluster = try makeCluster()
    try cluster.start(3)
    // The duplicate has the ID 3, but the test addresses it as 9.
    try cluster.startDuplicate(3, alias: 9, withAddressesOf: [], from: cluster.backup(of: 3))
    #expect(cluster.nodes[9]?.network.known == [3])
    #expect(try cluster.adminCommand(9, "RESET 3") == "OK")
    #expect(try cluster.reply(from: 9, to: "GET k") == "saved")
  }

  @Test("a copy that was reset cannot stop the live servers, even when they restart", arguments: [1, 2])
  func resetCopy(groups: Int) throws {
    let cluster = try makeCluster(groups: groups)
    try cluster.startDuplicate(3, alias: 9, withAddressesOf: [], from: cluster.backup(of: 3))
    #expect(try cluster.adminCommand(9, "RESET 3") == "OK")
    #expect(try cluster.reply(from: 9, to: "SET k stray") == "+OK")

    for id in [1, 2, 9] as ServerSet { cluster.kill(id) }
    try cluster.startDuplicate(3, alias: 9, withAddressesOf: [1, 2], from: cluster.backup(of: 3))
    for id in [1, 2] as ServerSet {
      try cluster.start(id, withAddressesOf: [1, 2, 3])
      try cluster.awaitLogLine("\(id) was excluded when the cluster was reset, according to S3")
    }
    try cluster.start(3, withAddressesOf: [1, 2, 3])
    #expect(try cluster.makeLeader(3, thenSend: "GET k") == "saved")
  }

  @Test("a member that was reset by mistake cannot stop the majority, which can replace it")
  func resetMember() throws {
    let cluster = try makeCluster()
    for id in [1, 2] as ServerSet { cluster.kill(id) }
    try cluster.start(3)
    #expect(try cluster.adminCommand(3, "RESET 3") == "OK")
    for id in [1, 2] as ServerSet {
      try cluster.start(id)
      try cluster.awaitLogLine("\(id) closed its connection to S3: \(id) was excluded when the cluster was reset")
    }
    #expect(try cluster.adminCommand(1, "REMOVE 3") == "done, the voters are {S1, S2}")
    #expect(try cluster.reply(from: 2, to: "GET k") == "saved")
  }

  @Test("a server that version 3 stopped because of a duplicate's reset starts again")
  func stoppedByOldRelease() throws {
    let cluster = try makeCluster()
    try cluster.editOwnerFile(of: 3) {
      $0.reasonToStop = "S3 was excluded when the cluster was reset, so its log may conflict with the cluster's log"
    }
    try cluster.start(3)
    #expect(try cluster.makeLeader(3, thenSend: "GET k") == "saved")
  }

  @Test("a copy that claims that the live servers have lost data is rejected", arguments: [false, true])
  func falseClaim(afterRestart: Bool) throws {
    let cluster = try makeCluster()
    // A watermark records how far a peer's log has reached. A peer that starts below it must have lost data.
    try cluster.editOwnerFile(of: 3) { record in
      for id in [1, 2] as ServerSet { record.watermarks[id] = [0: Watermark(term: 50, index: 50)] }
    }
    for id in [1, 2] as ServerSet where afterRestart {
      cluster.kill(id)
      try cluster.start(id)
    }
    try cluster.startDuplicate(3, alias: 9, withAddressesOf: [1, 2], from: cluster.folder(of: 3))
    for id in [1, 2] as ServerSet { try cluster.awaitLogLine("S3 recorded that \(id) had reached index 50") }
    #expect(try cluster.reply(from: 2, to: "SET k v") == "+OK")
  }

  @Test("a second process with a running server's ID is rejected")
  func duplicateID() throws {
    let cluster = try makeCluster()
    try cluster.start(3)
    try cluster.run(until: { cluster.nodes.values.allSatisfy { $0.network.connected.count == 2 } }, "connections")
    try cluster.startDuplicate(3, alias: 9, withAddressesOf: [1, 2], from: cluster.backup(of: 3))
    try cluster.awaitLogLine("S1 closed a connection from an unidentified process: S3 is already running at")
    #expect(try cluster.reply(from: 1, to: "GET k") == "saved")
  }

  @Test("a new server that advertises a running server's address does not displace that server")
  func takenAddress() throws {
    let cluster = try makeCluster()
    try cluster.start(9) { configuration in
      var addresses = cluster.addresses.filter { $0.key == 1 }
      addresses[9] = cluster.addresses[2]
      configuration = try NodeConfiguration(
        9, of: configuration.cluster, at: addresses, redis: nil, folder: configuration.folder)
      configuration.isJoining = true
      configuration.listen = cluster.addresses[9]
    }
    try cluster.run(until: { cluster.nodes[9]?.network.connected.contains(1) == true }, "S9 to connect")
    #expect(cluster.nodes[1]?.network.connected == [2])
  }

  // MARK: Verifying and restoring

  /// Reads a backup with all checks, some of which `trusting` would skip.
  private func readBackup(_ folder: URL) throws -> Backup {
    try Backup(try TestCluster.contents(of: folder).mapValues(Array.init), in: folder.path, trusting: false)
  }

  @Test("a restored backup is a separate cluster that can reuse the old IDs", arguments: [false, true])
  func separateCluster(hasSnapshot: Bool) throws {
    let live = try makeCluster(groups: 2)
    let restored = try TestCluster.onTestClock(of: 3, groups: 2, startingServers: false)
    if hasSnapshot { #expect(try live.adminCommand(2, "SNAPSHOT") == "OK") }
    live.kill(2)
    try readBackup(live.folder(of: 2)).restore(to: restored.folder(of: 1).path, as: 1, of: "test")
    try restored.start(1, withAddressesOf: [1])
    for id in [2, 3] as ServerSet {
      try restored.startJoining(id)
      #expect(try restored.adminCommand(1, "ADD \(id.number)").hasPrefix("done"))
    }
    #expect(try restored.makeLeader(3, thenSend: "GET k") == "saved")

    // Next to the live cluster, a restored server serves clients only if it has no addresses of that cluster's servers.
    try readBackup(live.backup(of: 3)).restore(to: live.folder(of: 9).path, as: 3, of: "test")
    try live.startDuplicate(3, alias: 9, withAddressesOf: [1, 2], from: live.folder(of: 9))
    try live.start(2)
    let failure = #expect(throws: ClusterFailure.self) { try live.reply(from: 9, to: "SET k early") }
    #expect(failure?.description.hasPrefix("S3 must stop: it was restored from a backup") == true)

    live.kill(9)
    try live.startDuplicate(3, alias: 9, withAddressesOf: [], from: live.folder(of: 9))
    #expect(live.nodes[9]?.network.known == [3])
    #expect(try live.reply(from: 9, to: "GET k") == "saved")
    #expect(try live.reply(from: 9, to: "SET k other") == "+OK")
    #expect(try live.reply(from: 2, to: "GET k") == "saved")
  }

  @Test("a backup in every folder format can be restored", arguments: [1, 2])
  func formats(format: Int) throws {
    let cluster = try TestCluster.onTestClock(of: 1, groups: 2, startingServers: false)
    let fixture = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/format-\(format)/S2")
    try readBackup(fixture).restore(to: cluster.folder(of: 1).path, as: 1, of: "test")
    try cluster.start(1)
    let client = try cluster.connect(to: 1)
    for (command, reply) in [("GET early", "one+two"), ("GET both", "3"), ("SELECT 1", "+OK"), ("GET early", "other")] {
      #expect(try cluster.reply(to: command, of: client) == reply, "\(command)")
    }
  }

  @Test("a damaged backup is rejected", arguments: ["owner", "journal"], [0, 60])
  func damaged(file: String, length: Int) throws {
    let cluster = try makeCluster()
    try cluster.run(until: { cluster.nodes[1]?.registry.deadline == nil }, "the folder record to be saved")
    cluster.kill(1)
    let url = cluster.folder(of: 1).appending(path: file)
    try Data(contentsOf: url).prefix(length).write(to: url)
    let failure = #expect(throws: ClusterFailure.self) { try readBackup(cluster.folder(of: 1)) }
    #expect(failure?.description.contains("\"\(file)\"") == true)
  }
}
