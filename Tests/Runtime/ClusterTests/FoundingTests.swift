import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("Founding a cluster", .deadline, .serialized, .blocking)
struct FoundingTests {
  private let cluster: TestCluster

  init() throws { cluster = try TestCluster.onTestClock(of: 3, startingServers: false) }

  private func volume(of id: ServerID) -> URL { cluster.folder(of: id).appendingPathExtension("volume") }

  private func unmount(_ id: ServerID) throws {
    cluster.kill(id)
    try FileManager.default.moveItem(at: cluster.folder(of: id), to: volume(of: id))
  }

  private func mountAndStart(_ id: ServerID) throws {
    try cluster.killAndDeleteFolder(of: id)
    try FileManager.default.moveItem(at: volume(of: id), to: cluster.folder(of: id))
    try cluster.start(id)
  }

  @Test("a majority without its volumes waits for the founder that has the data")
  func emptyMajority() throws {
    for id in cluster.servers { try cluster.start(id) }
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
    cluster.kill(3)
    for id in [1, 2] as ServerSet { try unmount(id) }
    for id in [1, 2] as ServerSet { try cluster.start(id) }
    try cluster.awaitLogLine("S1 has no data, and is waiting for {S3}")
    try cluster.run(eventLoopTurns: 400)
    #expect(cluster.nodes.values.allSatisfy { $0.server.status.term == .zero })
    #expect(try cluster.reply(from: 2, to: "INFO").contains("founding_waits_for:{S3}"))
    #expect(try cluster.reply(from: 1, to: "RAFT RESET 1").contains("would create an empty database"))

    cluster.kill(2)
    try cluster.start(3)
    let reason = try cluster.awaitStopReason(of: 1)
    #expect(reason.contains("mount its volume") && !reason.contains("empty"))
    for id in [1, 2] as ServerSet { try mountAndStart(id) }
    #expect(try cluster.reply(from: 1, to: "GET a") == "1")
  }

  @Test("a waiting founder gives no vote, even to a server of an earlier release")
  func noVote() throws {
    for id in [1, 2] as ServerSet { try cluster.start(id) }
    try cluster.run(until: { cluster.nodes[1]?.network.connected == [2] }, "the founders to connect")
    cluster.nodes[1]?.servers[0].isFounding = false
    try cluster.run(eventLoopTurns: 400)
    #expect(cluster.leader == nil)
    try cluster.start(3)
    #expect(try cluster.reply(from: 2, to: "INCR n") == ":1")
  }

  @Test("founders that are waiting can be restarted with a corrected list")
  func correctedList() throws {
    for id in [1, 2] as ServerSet { try cluster.start(id) }
    try cluster.awaitLogLine("S2 has no data, and is waiting for {S3}")
    for id in [1, 2] as ServerSet {
      cluster.kill(id)
      try cluster.start(id, withAddressesOf: [1, 2])
      try cluster.run(eventLoopTurns: 50)
    }
    #expect(try cluster.reply(from: 2, to: "INCR n") == ":1")
  }

  @Test(
    "the founders of a cluster that has grown stop if all their volumes are missing",
    arguments: [[1], [1, 2]] as [ServerSet])
  func grownCluster(founders: ServerSet) throws {
    for id in founders { try cluster.start(id, withAddressesOf: founders) }
    try cluster.startJoining(3)
    #expect(try cluster.adminCommand(1, "ADD 3").hasPrefix("done"))
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
    for id in founders { try unmount(id) }
    for id in founders {
      try cluster.start(id, withAddressesOf: founders)
      #expect(try cluster.awaitStopReason(of: id).contains("Mount its volume"))
    }
    for id in founders { try mountAndStart(id) }
    #expect(try cluster.reply(from: 1, to: "GET a") == "1")
  }
}
