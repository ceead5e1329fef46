import Foundation
import Testing
import Vocabulary

@testable import Cluster
@testable import raft

/// The procedures of `Notes/guides/operations.md`, and the mistakes that only another server can notice.
@Suite("Growing, backing up and restoring a cluster", .serialized)
struct OperationsTests {
  /// Time passes with the servers' turns, so elections take no real time and a busy machine causes none.
  private func makeCluster(of count: Int, starts: Bool = true) throws -> TestCluster {
    try TestCluster(of: count, clock: TestClock(), tick: .milliseconds(10), starts: starts)
  }

  private func backUp(_ id: ServerID, of cluster: TestCluster) throws {
    let folder = cluster.folder(of: id)
    try FileManager.default.copyItem(at: folder, to: folder.appendingPathExtension("backup"))
  }

  /// Restores a backup, as a copy or in the way of a volume snapshot, which leaves no trace in the folder.
  private func restore(_ id: ServerID, of cluster: TestCluster, inPlace: Bool = false) throws {
    let (folder, backup) = (cluster.folder(of: id), cluster.folder(of: id).appendingPathExtension("backup"))
    if !inPlace { try cluster.destroy(id) }
    guard inPlace else { return try FileManager.default.copyItem(at: backup, to: folder) }
    for file in ["owner", "journal"] {
      try Data(contentsOf: backup.appending(path: file)).write(to: folder.appending(path: file))
    }
  }

  private func awaitReplication(in cluster: TestCluster) throws {
    try cluster.run(until: { Set(cluster.nodes.values.map { $0.server.status.last }).count == 1 }, "equal logs")
  }

  private func run(_ cluster: TestCluster, turns: Int) throws {
    var turn = 0
    try cluster.run(
      until: {
        turn += 1
        return turn > turns
      }, "\(turns) turns")
  }

  @Test("new servers that are started without --join join the existing cluster instead of founding one")
  func growth() throws {
    let cluster = try makeCluster(of: 1)
    #expect(try cluster.ask(1, "SET a precious") == "+OK")
    cluster.kill(1)
    for id in [1, 2, 3] as ServerSet { try cluster.start(id, naming: [1, 2, 3]) }
    for id in [2, 3] as ServerSet { try cluster.awaitNote("\(id) found an existing cluster") }
    cluster.kill(1)
    try run(cluster, turns: 300)
    #expect(cluster.leader == nil)
    try cluster.start(1)
    #expect(try cluster.order(1, "REPLACE 1 2 3") == "done, the voters are {S1, S2, S3}")
    #expect(try cluster.ask(3, "GET a") == "precious")
  }

  @Test("a server with another cluster's log is rejected even if the cluster names and founder IDs match")
  func foreignLog() throws {
    let (cluster, other) = (try makeCluster(of: 2), try makeCluster(of: 2))
    #expect(try cluster.ask(1, "SET a own") == "+OK")
    #expect(try other.ask(1, "SET a foreign") == "+OK")
    try other.join(3)
    #expect(try other.order(1, "ADD 3").hasPrefix("done"))
    other.kill(3)
    try FileManager.default.moveItem(at: other.folder(of: 3), to: cluster.folder(of: 3))
    try cluster.join(3)
    #expect(try cluster.order(1, "ADD 3").hasPrefix("-ERR the log of S3 belongs to another cluster"))
    #expect(try cluster.ask(2, "GET a") == "own")
  }

  @Test("a second cluster founded by new servers does not affect the first")
  func secondFounding() throws {
    let cluster = try makeCluster(of: 1)
    #expect(try cluster.ask(1, "SET a precious") == "+OK")
    cluster.kill(1)
    for id in [2, 3] as ServerSet { try cluster.start(id, naming: [1, 2, 3]) }
    #expect(try cluster.ask(2, "SET a other") == "+OK")
    try cluster.start(1)
    try cluster.awaitNote("the log of S1 belongs to another cluster")
    try run(cluster, turns: 100)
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
    let cluster = try makeCluster(of: 2, starts: false)
    for id in cluster.servers { try cluster.join(id) }
    try cluster.run(until: { cluster.nodes[1]?.network.connected == [2] }, "the servers to connect")
    for id in cluster.servers { cluster.kill(id) }
    for id in cluster.servers { try cluster.start(id) }
    #expect(try cluster.ask(1, "SET a 1") == "+OK")
  }

  @Test("learned addresses survive a restart, and a missing address is logged")
  func addresses() throws {
    let cluster = try makeCluster(of: 1)
    for id in [2, 3] as ServerSet { try cluster.start(id, naming: [1, id]) { $0.isJoining = true } }
    #expect(try cluster.order(1, "REPLACE 2 3").hasPrefix("done"))
    #expect(try cluster.ask(2, "SET a 1") == "+OK")
    for id in cluster.servers { cluster.kill(id) }
    for id in [2, 3] as ServerSet { try cluster.start(id, naming: [id]) }
    #expect(try cluster.ask(3, "GET a") == "1")
    cluster.kill(3)
    try cluster.run(until: { cluster.leader == nil }, "the cluster to have no leader")
    try cluster.run(until: { try cluster.ask(2, "RAFT RESET 2 9") == "OK" }, "a reset")
    try cluster.awaitNote("S2 has no address for S9")
  }

  @Test("a server whose folder was rolled back stops when a peer detects the rollback")
  func rollback() throws {
    let cluster = try makeCluster(of: 2)
    #expect(try cluster.ask(1, "SET a old") == "+OK")
    let leader = try #require(cluster.leader)
    let follower = ServerID(3 - leader.number)
    try backUp(follower, of: cluster)
    #expect(try cluster.ask(1, "SET a new") == "+OK")
    // The leader saves what it has seen, and still knows it after a restart.
    try cluster.run(until: { cluster.nodes[leader]?.registry.deadline == nil }, "the folder record to be saved")
    for id in cluster.servers { cluster.kill(id) }
    try restore(follower, of: cluster, inPlace: true)
    for id in cluster.servers { try cluster.start(id) }
    #expect(try cluster.reasonToStop(of: follower).contains("its folder is out of date"))
    // It remembers, because the peer may be down next time.
    cluster.kill(leader)
    let failure = #expect(throws: ClusterFailure.self) { try cluster.start(follower) }
    #expect(failure?.description.contains("its folder is out of date") == true)
  }

  @Test("a server restored from a backup does not help elect a candidate that lacks an acknowledged write")
  func quarantine() throws {
    let cluster = try makeCluster(of: 3)
    #expect(try cluster.ask(1, "SET a old") == "+OK")
    try awaitReplication(in: cluster)
    let leader = try #require(cluster.leader)
    let others = Array(cluster.servers.subtracting([leader]))
    let (restored, stale) = (others[0], others[1])
    cluster.kill(stale)
    // The leader loses the watermarks that it has not saved, so only the quarantine stands in the way.
    for id in [leader, restored] { try backUp(id, of: cluster) }
    #expect(try cluster.ask(leader, "SET a new") == "+OK")
    for id in [leader, restored] { cluster.kill(id) }
    try Data(contentsOf: cluster.folder(of: leader).appendingPathExtension("backup").appending(path: "owner"))
      .write(to: cluster.folder(of: leader).appending(path: "owner"))
    try restore(restored, of: cluster)
    try cluster.start(restored)
    cluster.kill(restored)
    for id in others { try cluster.start(id) }
    try run(cluster, turns: 300)
    #expect(cluster.leader == nil)
    // Having met the former leader, it does not support the stale server either.
    try cluster.start(leader)
    try cluster.run(until: { cluster.nodes[restored]?.servers[0].quarantine?.floor != nil }, "the logs to be compared")
    cluster.kill(leader)
    try run(cluster, turns: 300)
    #expect(cluster.leader == nil)
    try cluster.start(leader)
    for id in cluster.servers { #expect(try cluster.ask(id, "GET a") == "new") }
    try cluster.awaitNote("\(restored) has left quarantine")
  }

  @Test("the documented procedures for backup, server replacement and cluster restore work")
  func procedures() throws {
    let cluster = try makeCluster(of: 3)
    #expect(try cluster.ask(1, "SET a saved") == "+OK")
    try awaitReplication(in: cluster)
    // Back up a server.
    cluster.kill(1)
    try backUp(1, of: cluster)
    try cluster.start(1)
    #expect(try cluster.ask(1, "SET a later") == "+OK")
    // Replace a server.
    try cluster.destroy(3)
    #expect(try cluster.order(1, "REMOVE 3").hasPrefix("done"))
    try cluster.start(4, naming: [1, 2, 4]) { $0.isJoining = true }
    #expect(try cluster.order(1, "ADD 4") == "done, the voters are {S1, S2, S4}")
    #expect(try cluster.ask(4, "GET a") == "later")
    // Restore the cluster.
    for id in cluster.servers { cluster.kill(id) }
    try restore(1, of: cluster)
    try cluster.start(1, naming: [1, 2, 3])
    #expect(try cluster.order(1, "RESET 1") == "OK")
    for id in [5, 6] as ServerSet {
      try cluster.start(id, naming: [1, id]) { $0.isJoining = true }
      #expect(try cluster.order(1, "ADD \(id.number)").hasPrefix("done"))
    }
    #expect(try cluster.ask(6, "GET a") == "saved")
    #expect(try cluster.ask(5, "SET a restored") == "+OK")
    // Servers of the old cluster that come back cannot undo that, even one that the backup has never heard of.
    for id in [2, 4] as ServerSet {
      try cluster.start(id, naming: [1, 2, 4])
      #expect(try cluster.reasonToStop(of: id).contains("\(id) was excluded when the cluster was reset"))
    }
    #expect(try cluster.ask(1, "GET a") == "restored")
  }

  @Test("a local cluster distinguishes new servers from servers that have lost their data")
  func localFolders() throws {
    let cluster = try makeCluster(of: 3)
    let root = cluster.folder(of: 1).deletingLastPathComponent()
    #expect(!LocalFolders(in: root).isNew(4), "Expected every server to be a founder while the cluster has no data.")
    #expect(try cluster.ask(1, "SET a 1") == "+OK")
    try cluster.destroy(3)
    let folders = LocalFolders(in: root)
    #expect(try folders.count(nil) == 3)
    #expect((1...4).filter(folders.isLost) == [3] && (1...4).filter(folders.isNew) == [4])
  }
}
