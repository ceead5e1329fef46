import Availability
import Foundation
import KeyValue
import LeaderElection
import LogReplication
import Membership
import Persistence
import Snapshots
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// The servers of earlier lessons, as `lab cluster --lesson` runs them.
@Suite("Real clusters with servers from earlier lessons", .deadline, .serialized, .blocking)
struct LessonTests {
  typealias WithStore<Server: LeadershipTransferring> = Durable<ServiceServer<Batched<RedisStore>, Server>>

  @Test("lesson 1's servers elect a leader")
  func elections() throws {
    let cluster = try LessonCluster<WithStore<WithoutTransfers<WithoutChanges<WithoutLog<ElectingServer>>>>>(lesson: 1)
    try cluster.run { cluster.leaders == 1 }
    let reply = try cluster.reply(to: "RAFT TRANSFER 2")
    #expect(reply == "-ERR this command requires lesson 7, but the server runs lesson 1")
  }

  @Test("servers from lesson 2 onward replicate a store that survives a full restart")
  func stores() throws {
    try check(WithStore<WithoutTransfers<WithoutChanges<ReplicatingServer>>>.self, lesson: 2)
    try check(WithStore<WithoutTransfers<WithoutChanges<CompactingServer>>>.self, lesson: 4)
    try check(WithStore<WithoutTransfers<ReconfigurableServer>>.self, lesson: 5)
    try check(WithStore<AvailableServer>.self, lesson: 7)
  }

  private func check<Server: ProcessServer>(_ type: Server.Type, lesson: Int) throws {
    let cluster = try LessonCluster<Server>(lesson: lesson)
    #expect(try cluster.reply(to: "SET a 1") == "+OK")
    if lesson >= 4 { #expect(try cluster.reply(to: "RAFT SNAPSHOT") == "OK") }
    if lesson >= 5 { #expect(try cluster.reply(to: "RAFT REMOVE 3") == "done, the voters are {S1, S2}") }
    #expect(try cluster.reply(to: "INCR a") == ":2")
    try cluster.restart()
    #expect(try cluster.reply(to: "GET a") == "2", "lesson \(lesson)")
  }
}

/// Three processes with servers of one kind, and a client of the first.
private final class LessonCluster<Server: ProcessServer> {
  private var plans: [NodeConfiguration] = []
  private var nodes: [Node<Server>] = []
  private var client: RedisProbe?
  private let folder = FileManager.default.temporaryDirectory.appending(path: "lesson-\(UUID())")

  init(lesson: Int) throws {
    let ports = try TestPorts.take(4)
    let places = ports.map { Address(host: "127.0.0.1", port: $0) }
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    for id in [1, 2, 3] as ServerSet {
      var plan = try NodeConfiguration(
        id, of: "test", at: [1: places[0], 2: places[1], 3: places[2]], redis: id == 1 ? places[3] : nil,
        folder: folder.appending(path: "\(id)").path)
      plan.lesson = lesson
      plan.settings.service.attempts = nil
      plans.append(plan)
    }
    try restart()
  }

  deinit { try? FileManager.default.removeItem(at: folder) }

  func restart() throws {
    nodes = []
    nodes = try plans.map { try Node($0) { _ in } }
    let address = try #require(plans[0].redis).resolved()
    client = RedisProbe(Connection(try #require(Socket.connecting(to: address))))
  }

  var leaders: Int { nodes.count { $0.servers[0].server.status.isLeader } }

  func run(until condition: () -> Bool) throws {
    let end = MonotonicInstant.now + .seconds(120)
    while !condition() {
      guard MonotonicInstant.now < end else { throw ClusterFailure("timed out after two minutes") }
      for node in nodes { try node.turn(waitingAtMost: .milliseconds(1)) }
    }
  }

  func reply(to command: String) throws -> String {
    let client = try #require(client)
    client.send(command)
    try run { client.receive() > 0 }
    return client.takeReply()
  }
}
