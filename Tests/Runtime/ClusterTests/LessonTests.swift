import Availability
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
  /// Adds persistence and the Redis store. The `Without…` adapters stand in for features that a lesson lacks.
  typealias WithStore<Server: LeadershipTransferring> = Durable<ServiceServer<Batched<RedisStore>, Server>>

  @Test("lesson 1's servers elect a leader")
  func elections() throws {
    let cluster = try LessonCluster<WithStore<WithoutTransfers<WithoutChanges<WithoutLog<ElectingServer>>>>>(lesson: 1)
    try cluster.run { cluster.leaderCount == 1 }
    let reply = try cluster.reply(to: "RAFT TRANSFER 2")
    #expect(reply == "-ERR this command requires lesson 7, but the server runs lesson 1")
  }

  @Test("servers from lesson 2 onward replicate a store that survives a full restart")
  func stores() throws {
    try checkReplicationAndRestart(WithStore<WithoutTransfers<WithoutChanges<ReplicatingServer>>>.self, lesson: 2)
    try checkReplicationAndRestart(WithStore<WithoutTransfers<WithoutChanges<CompactingServer>>>.self, lesson: 4)
    try checkReplicationAndRestart(WithStore<WithoutTransfers<ReconfigurableServer>>.self, lesson: 5)
    try checkReplicationAndRestart(WithStore<AvailableServer>.self, lesson: 7)
  }

  private func checkReplicationAndRestart<Server: ProcessServer>(_ type: Server.Type, lesson: Int) throws {
    let cluster = try LessonCluster<Server>(lesson: lesson)
    #expect(try cluster.reply(to: "SET a 1") == "+OK")
    if lesson >= 4 { #expect(try cluster.reply(to: "RAFT SNAPSHOT") == "OK") }
    if lesson >= 5 { #expect(try cluster.reply(to: "RAFT REMOVE 3") == "done, the voters are {S1, S2}") }
    #expect(try cluster.reply(to: "INCR a") == ":2")
    try cluster.restart()
    #expect(try cluster.reply(to: "GET a") == "2", "lesson \(lesson)")
  }
}
