import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests of clients during membership changes. The rule `.routes` requires clients to find the leader among the latest
/// members.
@Suite("Cluster changes")
struct ClusterChanges {
  @Test("Clients keep working while every server is replaced", .graded("§6, §8"))
  func replaced() {
    durableLab.examine(
      servers: 6, voters: [1, 2, 3], seeds: 2, settings: compacting,
      covering: .completedCall, .committedConfiguration, .redirect
    ) { cluster in
      cluster.addClients(2, knowing: [1, 2, 3])
      cluster.setWorkload(randomWorkload(keys: 2))
      try cluster.run(for: .milliseconds(400))

      for target in [[3, 4, 5], [4, 5, 6]] as [ServerSet] {
        try cluster.replaceVoters(with: target)
        try cluster.run(for: .milliseconds(300))
      }
      for id in [1, 2, 3] as [ServerID] { try cluster.crash(id) }
      try cluster.run(for: .milliseconds(400))

      cluster.setWorkload(nil)
      // Wait until all calls have ended.
      try cluster.awaitEnd()
      try cluster.expect(.done, of: .put("end", [1]), .routes)
      try cluster.expectKnownMembers()
      try cluster.expectLinearizable()
    }
  }

  @Test("Clients keep working while the leader is removed repeatedly", .graded("§6, §8"))
  func removedLeaders() {
    durableLab.examine(servers: 5, seeds: 2, covering: .completedCall, .committedConfiguration) { cluster in
      cluster.addClients(2)
      cluster.setWorkload(randomWorkload(keys: 2))
      try cluster.run(for: .milliseconds(400))

      for _ in 1...3 {
        let leader = try cluster.awaitLeader(of: cluster.members.intersection(cluster.running))
        try cluster.replaceVoters(with: cluster.members.subtracting([leader]))
        try cluster.run(for: .milliseconds(300))
      }

      cluster.setWorkload(nil)
      try cluster.awaitEnd()
      try cluster.expectKnownMembers()
      try cluster.expectLinearizable()
    }
  }
}

extension CheckedCluster where Server: Service {
  /// Asks the current leader to replace the voters with `target` until the change is committed, and then waits for one
  /// of the new voters to be the leader.
  mutating func replaceVoters(with target: ServerSet) throws {
    for _ in 1...40 where members != target {
      if let leader { try change(.replace(with: target), at: leader) }
      _ = try run(until: { $0.members == target }, within: .milliseconds(500))
    }
    try require(
      members == target, .progress(.changesComplete),
      "Expected the voters to change to \(target), but they are \(members).")
    _ = try run(
      until: { cluster in
        guard let leader = cluster.leader else { return false }
        return target.contains(leader)
      }, within: .seconds(3))
  }
}

extension CheckedCluster where Server: Service, Server.Client == SubmittedClient {
  /// Crashes every server that is not a member, and checks that each client can still complete a call.
  mutating func expectKnownMembers() throws {
    for id in running.subtracting(members) { try crash(id) }
    for id in clients { try expect(.done, of: .put("member", [1]), by: id, .routes) }
  }
}
