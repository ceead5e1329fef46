import FileDisk
import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("Cluster storage", .deadline, .serialized, .blocking)
struct DiskTests {
  @Test("a command is acknowledged only after a majority has synced it", arguments: [1, 3])
  func durability(count: Int) throws {
    let disks = (1...count).map { _ in SyncTrackingDisk() }
    let cluster = try TestCluster(of: count, on: disks.map { $0.calls })
    let client = try cluster.connect(to: 1)
    for number in 1...50 {
      let syncsBefore = disks.map { $0.syncs }
      #expect(try cluster.reply(to: "SET a \(number)", of: client) == "+OK")
      let syncedCount = zip(disks, syncsBefore).count { $0.syncs > $1 && !$0.hasUnsyncedWrites }
      try #require(
        syncedCount > count / 2,
        "Expected a majority to sync command \(number), but only \(syncedCount) of \(count) servers did."
      )
    }
  }

  @Test("a leader sends entries before its own sync, but not a commit index that covers them")
  func earlySends() throws {
    // A leader without other voters commits an entry at once. A learner must not apply it before it is durable.
    let configuration = Configuration(groups: [[1]], learners: [2])
    let (server, effects) = try TestCluster.Server.boot(
      1, in: configuration, settings: NodeConfiguration.settings, from: DiskImage())
    // The wrapper queues the events and effects of the server of group 0.
    let hosted = HostedServer(of: 0, server, effects)
    // The host performs the `early` effects before its sync, and the `rest` after it.
    #expect(hosted.takeEffects().early.isEmpty, "Expected no early sends before the term is durable.")
    hosted.markSynced()

    hosted.requests = [(Request(number: 1, .open), from: 7), (Request(number: 1, .open), from: 8)]
    hosted.handleRequests(upTo: .max, previewingOn: .global())
    let orderedEffects = hosted.takeEffects()
    #expect(orderedEffects.early.count == 1)
    let delayedRequests = orderedEffects.rest.filter { if case .send(.appendEntries, _) = $0 { true } else { false } }
    #expect(
      delayedRequests.count == 1,
      "Expected the second request to wait for the sync, because it reports the first entry as committed.")
  }

  @Test("a server stops with an error when its disk is full, and can restart once space is freed")
  func fullDisk() throws {
    let disks = (1...3).map { _ in SyncTrackingDisk() }
    let cluster = try TestCluster(of: 3, on: disks.map { $0.calls })
    let client = try cluster.connect(to: 1)
    #expect(try cluster.reply(to: "SET a 1", of: client) == "+OK")

    disks[2].fill()
    let failure = try #require(throws: ClusterFailure.self) {
      // The other two may commit the command before S3 receives it.
      _ = try cluster.reply(to: "SET a 2", of: client)
      try cluster.run(until: { false }, "S3 to stop")
    }
    #expect(failure.description.contains("stopping after a disk error: cannot write to"))
    #expect(failure.description.contains("Free some disk space"))

    cluster.kill(3)
    #expect(try cluster.reply(to: "SET a 3", of: cluster.connect(to: 2)) == "+OK")
    disks[2].freeSpace()
    try cluster.start(3)
    #expect(try cluster.reply(to: "GET a", of: cluster.connect(to: 3)) == "3")
  }

  @Test("a server that has lost its disk is rejected and can be replaced by a server with a new ID")
  func lostDisk() throws {
    let cluster = try TestCluster(of: 3)
    let client = try cluster.connect(to: 1)
    #expect(try cluster.reply(to: "SET a 1", of: client) == "+OK")

    try cluster.killAndDeleteFolder(of: 2)
    // The other servers remember S2's original folder, even after a restart.
    for id in [1, 3] as [ServerID] {
      cluster.kill(id)
      try cluster.start(id)
    }
    try cluster.start(2)
    #expect(try cluster.awaitStopReason(of: 2).contains("recorded a different data folder for S2"))
    #expect(cluster.logLines.contains { $0.contains("S2 has a different data folder than before") })

    let otherClient = try cluster.connect(to: 3)
    #expect(try cluster.reply(to: "SET a 2", of: otherClient) == "+OK")
    #expect(try cluster.reply(to: "RAFT REMOVE 2", of: otherClient).hasPrefix("done"))

    // The ID stays unusable after the removal, because a member that was down might not know about the removal.
    try cluster.killAndDeleteFolder(of: 2)
    try cluster.startJoining(2)
    #expect(try cluster.awaitStopReason(of: 2).contains("an unused --id"))

    try cluster.startJoining(4)
    try cluster.run(until: { cluster.nodes[cluster.leader ?? 1]?.network.knows(4) == true }, "S4 to connect")
    #expect(try cluster.reply(to: "RAFT ADD 4", of: otherClient) == "done, the voters are {S1, S3, S4}")
  }

  @Test("a connection with the wrong cluster name or receiver ID is rejected")
  func refusedProcesses() throws {
    let cluster = try TestCluster(of: 2)
    try cluster.run(until: { cluster.leader != nil }, "a leader")
    for (name, receiver, reason) in [
      ("other", 1, "cluster name mismatch: expected test, got other"), ("test", 2, "expected S2 at this address"),
    ] {
      let address = try #require(cluster.addresses[1])
      let connection = Connection(try #require(Socket.connecting(to: try address.resolved())))
      let greeting = Greeting(
        cluster: name, sender: 2, receiver: ServerID(receiver), address: "127.0.0.1:1", incarnation: 2)
      connection.send(PeerFrame.greeting(greeting).bytes)
      try cluster.run(
        until: {
          connection.flush()
          connection.receive(limit: 1 << 20)
          return !connection.isOpen
        }, "the connection to close")
      #expect(cluster.logLines.last?.contains(reason) == true)
    }

    // A malformed Redis request is the third refused connection.
    _ = try cluster.reply(to: "*x", of: cluster.connect(to: 1))
    try cluster.run(until: { cluster.nodes[1]?.clients.count == 0 }, "the Redis client's connection to close")
    #expect(cluster.nodes[1]?.status.text.contains("refused_connections:3\r\n") == true)
  }
}
