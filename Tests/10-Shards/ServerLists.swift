import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Tests how the provided parts of `ShardClient` handle a join whose list of servers is wrong.
@Suite("Server lists", .ungraded)
struct ServerLists {
  /// Checks that these servers cannot join as the group `id`.
  private func expectRefusal(of servers: ServerSet, as id: Int = 2, in cluster: inout Cluster) throws {
    let callIndex = cluster.submit(.join(ShardGroup(id, servers: servers)))
    if case .refused = try cluster.outcome(of: callIndex) { return }
    throw Violation(
      .safety(.singleOwner), "Expected \(cluster.describeCall(at: callIndex)) to be refused, but it was not.",
      advice: "How does the mover verify that the listed servers form one unused group?")
  }

  @Test(
    "A refused join has no effect on the corrected one", .graded("lesson 10"),
    arguments: [[], [3], [4], [3, 4]] as [ServerSet], [3, 4] as [ServerID])
  func corrected(down: ServerSet, server: ServerID) {
    lab.examine(servers: 4, absent: down) { cluster in
      try cluster.setUp(withGroups: 1)
      try cluster.writeAllShards("x")
      try expectRefusal(of: [3, 4], in: &cluster)

      try cluster.startAll()
      try cluster.perform(.join(ShardGroup(2, servers: [server])))
      // Exactly the current map's owners must have its shards, and no write may be lost.
      try cluster.expectSettled()
      try cluster.perform(.leave(group: 2), by: 4)
      try cluster.expectSettled()
    }
  }

  @Test("A list is accepted exactly if all of its servers belong to one unused group", .graded("lesson 10"))
  func everyList() {
    makeLab(groupsOf: 2).examine(servers: 8) { cluster in
      // Neither the directory's list nor group 1's names the group's second server.
      cluster.add((1...4).map { _ in .init(of: [1], cluster.simulation.settings.service) })
      try cluster.awaitLeader(of: cluster.running)
      try cluster.perform(.join(ShardGroup(1, servers: [3])))
      try cluster.writeAllShards("x")

      // Try every set of up to three servers. The unused groups are {S5, S6} and {S7, S8}.
      for list in (1...cluster.servers.bits).map(ServerSet.init(bits:)) where list.count <= 3 {
        try cluster.runOnCopy { cluster in
          guard list.isSubset(of: [5, 6]) || list.isSubset(of: [7, 8]) else {
            return try expectRefusal(of: list, in: &cluster)
          }
          try cluster.perform(.join(ShardGroup(2, servers: list)))
          try cluster.expectNothingLost()
        }
      }
    }
  }

  @Test("Of two concurrent joins that list different servers of one group, one is refused", .graded("lesson 10"))
  func concurrent() {
    makeLab(groupsOf: 2).examine(servers: 6, seeds: 8) { cluster in
      try cluster.setUp(withGroups: 1)
      try cluster.writeAllShards("x")
      let joins = [
        cluster.submit(.join(ShardGroup(2, servers: [5]))), cluster.submit(.join(ShardGroup(3, servers: [6])), by: 4),
      ]
      let successes = try joins.count { ShardReply(try cluster.outcome(of: $0)) != nil }
      try require(successes == 1, .progress(.rebalancing), "Expected one join to succeed, but \(successes) did.")
      try cluster.expectNothingLost()
    }
  }

  @Test("A group that would get no shard yet is checked too", .graded("lesson 10"))
  func spareGroup() {
    lab.examine(servers: 15) { cluster in
      try cluster.addClients()
      for id in 1...12 { try cluster.perform(.join(group(id))) }
      try expectRefusal(of: [14, 15], as: 13, in: &cluster)
      try cluster.perform(.join(group(13)))
      try cluster.perform(.leave(group: 1))
      try cluster.expectSettled()
    }
  }
}
