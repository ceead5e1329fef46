import Checkers
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: removed servers do not disrupt the cluster (§6; thesis §4.2.3).
@Suite("Removed servers")
struct RemovedServers {
  @Test(
    "A removed server that does not know of its removal deposes no leader", .graded("§6, thesis §4.2.3"),
    arguments: [3, 4, 5])
  func removed(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .committedConfiguration, .ignoredCandidate) { cluster in
      let leader = try cluster.awaitReadiness()
      let victim = ServerID(leader.number % servers + 1)
      // It receives nothing about its removal.
      cluster.world { $0.cut(from: $0.servers, to: [victim]) }
      let target = cluster.servers.subtracting([victim])
      try cluster.make(.remove(victim), of: target)
      try cluster.run(for: .seconds(3))
      cluster.reconnect()
      try cluster.run(for: .seconds(3))
      try require(
        cluster.leader == leader && cluster.term(leader) == cluster.term(target.first { $0 != leader } ?? leader),
        .stickiness,
        """
        \(victim) was removed and does not know it. Expected: \(leader) leads as before, and the voters are in its \
        term. Now \(cluster.summary(of: cluster.running)).
        """)
      try cluster.expectCluster(target)
    }
  }

  /// Fails unless a removed server holds the configuration without it, and knows that it is committed.
  private func expectKnowledge(of victim: ServerID, _ cluster: Cluster) throws {
    let (index, committed) = (cluster.committedConfigurationIndex, cluster.commitIndex(victim))
    try require(
      cluster.configuration(victim) == cluster.committedConfiguration && committed >= index, .changesComplete,
      """
      \(victim) was removed half a second ago by \(cluster.committedConfiguration) at \(index). Expected: it holds \
      that entry and has committed it. \(cluster.configuration(victim)) is in force, and it is committed up to \
      \(committed).
      """,
      advice: "For how long does the leader replicate to a removed server, and from when is that counted?")
  }

  @Test("A removed server receives its removal, and starts no election", .graded("§6"), arguments: [1, 2])
  func told(method: Int) {
    lab.examine(
      servers: 4, seeds: 3, settings: method == 1 ? Settings() : oneAtATime, covering: .committedConfiguration
    ) { cluster in
      let leader = try cluster.awaitReadiness()
      let victim = ServerID(leader.number % 4 + 1)
      try cluster.make(.remove(victim), of: cluster.servers.subtracting([victim]))
      try cluster.run(for: .milliseconds(500))
      try expectKnowledge(of: victim, cluster)
      let elections = cluster.coverage[.election]
      try cluster.run(for: .seconds(5))
      try require(
        cluster.coverage[.election] == elections, .candidacy,
        """
        \(victim) knows that it was removed. Expected: no election. Started: \
        \(cluster.coverage[.election] - elections).
        """
      )
      // The next one is told, too, also when only the leader's snapshot says that it was a member.
      try cluster.compactAll()
      let rest = cluster.servers.subtracting([victim])
      let others = rest.subtracting([try cluster.awaitReadiness()])
      guard let next = others.first(where: { _ in true }) else { return }
      try cluster.make(.remove(next), of: rest.subtracting([next]))
      try cluster.run(for: .milliseconds(500))
      try expectKnowledge(of: next, cluster)
    }
  }

  @Test("A removed server receives its removal, however long it takes to commit", .graded("§6"), arguments: [1, 2])
  func toldLate(method: Int) {
    lab.examine(
      servers: 4, settings: method == 1 ? Settings() : oneAtATime, link: inOrder, covering: .committedConfiguration
    ) { cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.run(for: .milliseconds(100))
      let victim = ServerID(leader.number % 4 + 1)
      // The voters' replies are lost for 40 heartbeats, twice the patience.
      cluster.world { $0.cut(from: $0.servers.subtracting([leader]), to: [leader]) }
      try cluster.begin(.remove(victim), at: leader)
      try cluster.run(for: .seconds(2))
      cluster.reconnect()
      _ = try cluster.run(
        until: { $0.committedConfiguration == voters($0.servers.subtracting([victim])) }, within: .seconds(2))
      try cluster.run(for: .milliseconds(500))
      try expectKnowledge(of: victim, cluster)
    }
  }

  @Test("A removed server is not replicated to for ever", .graded("§6"))
  func leak() {
    lab.examine(servers: 4, seeds: 2, covering: .committedConfiguration) { cluster in
      let leader = try cluster.awaitReadiness()
      let victim = ServerID(leader.number % 4 + 1)
      try cluster.make(.remove(victim), of: cluster.servers.subtracting([victim]))
      try cluster.run(for: .seconds(3))
      let before = cluster.simulation.world.traffic(from: leader, to: victim).messages
      for number in 1...5 { try cluster.commit(command(number), by: cluster.committedConfiguration.voters) }
      try cluster.run(for: .seconds(1))
      let after = cluster.simulation.world.traffic(from: leader, to: victim).messages
      try require(
        after == before, .cost,
        """
        \(victim) was removed three seconds ago. Expected: no more messages to it. \(leader) sends \(after - before) \
        in a second.
        """,
        advice: "When does the leader stop replicating to a removed server?")
    }
  }

  @Test("A server whose removal a snapshot holds is not replicated to again", .graded("§6, §7"))
  func compacted() {
    let onRequest = Settings(snapshots: SnapshotSettings(interval: nil))
    lab.examine(servers: 5, settings: onRequest, link: inOrder, covering: .committedConfiguration, .compaction) {
      cluster in
      let leader = try cluster.awaitReadiness()
      let (first, second) = (ServerID(leader.number % 5 + 1), ServerID((leader.number + 1) % 5 + 1))
      try cluster.make(.remove(first), of: cluster.servers.subtracting([first]))
      try cluster.run(for: .seconds(2))
      try cluster.compactAll()
      let before = cluster.simulation.world.traffic(from: leader, to: first).messages
      try cluster.make(.remove(second), of: cluster.servers.subtracting([first, second]))
      try cluster.run(for: .milliseconds(300))
      let after = cluster.simulation.world.traffic(from: leader, to: first).messages
      try require(
        after == before, .cost,
        """
        \(first)'s removal is in \(leader)'s snapshot, and then \(second) is removed. Expected: no message to \
        \(first). \
        \(leader) sends \(after - before).
        """,
        advice: "Which configurations does the server still keep after a compaction?")
    }
  }
}
