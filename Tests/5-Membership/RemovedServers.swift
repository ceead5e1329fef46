import Checkers
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// Tests that removed servers do not disrupt the cluster (§6; thesis §4.2.3).
@Suite("Removed servers")
struct RemovedServers {
  @Test(
    "A server that is unaware of its removal cannot depose the leader", .graded("§6, thesis §4.2.3"),
    arguments: [3, 4, 5])
  func removed(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .committedConfiguration) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let victim = ServerID(leader.number % servers + 1)
      // The victim never learns of its removal.
      cluster.world { $0.cut(from: $0.servers, to: [victim]) }
      let target = cluster.servers.subtracting([victim])
      try cluster.commitChange(.remove(victim), expectingVoters: target)
      try cluster.run(for: .seconds(3))
      cluster.reconnect()
      try cluster.run(for: .seconds(3))

      let follower = target.first { $0 != leader } ?? leader
      try require(
        cluster.leader == leader && cluster.term(leader) == cluster.term(follower), .convention(.stickiness),
        """
        \(victim) is unaware that it was removed. Expected \(leader) to remain the leader, with the other voters in \
        its term, but the state is: \(cluster.summary(of: cluster.running)).
        """)
      try cluster.expectWorkingCluster(voters: target)
      _ = try cluster.reached(cluster.coverage[.ignoredCandidate] > 0, "\(victim) to request a vote")
    }
  }

  @Test("A later change does not let a former member depose the leader", .graded("§6, thesis §4.2.3"), .ungraded)
  func laterChange() {
    lab.examine(servers: 5, voters: [1, 2, 3, 4], link: .fifo, covering: .committedConfiguration) { cluster in
      try cluster.elect(1, with: [2, 3])
      try cluster.run(for: .milliseconds(100))
      // S4 misses its removal, and its term keeps rising.
      cluster.world { $0.cut(from: $0.servers, to: [4]) }
      try cluster.commitChange(.remove(4), expectingVoters: [1, 2, 3])
      try cluster.run(for: .seconds(3))
      cluster.reconnect()

      let term = cluster.term(1)
      try cluster.commitChange(.add(5), expectingVoters: [1, 2, 3, 5])
      try cluster.run(for: .seconds(1))
      try require(
        cluster.leads(1) && cluster.term(1) == term, .convention(.stickiness),
        """
        S5 was added long after S4's removal. Expected S1 to remain the leader of term \(term), but the state is: \
        \(cluster.summary(of: cluster.running)).
        """)

      // A server that returns and is removed again gets another grace period.
      try cluster.run(for: .seconds(1))
      for change in [.remove(5), .add(5), .remove(5)] as [MembershipChange] {
        try cluster.commitChange(change, expectingVoters: change == .add(5) ? [1, 2, 3, 5] : [1, 2, 3])
        if change == .remove(5) { try cluster.run(for: .seconds(2)) }
      }
      try expectRemovalKnown(to: 5, in: cluster)
    }
  }

  /// Checks that a removed server has the configuration that removes it, and knows that it is committed.
  private func expectRemovalKnown(to victim: ServerID, in cluster: Cluster) throws {
    let index = cluster.committedConfigurationIndex
    let commitIndex = cluster.commitIndex(victim)
    try require(
      cluster.configuration(victim) == cluster.committedConfiguration && commitIndex >= index,
      .convention(.changesComplete),
      """
      \(victim) was removed half a second ago by the configuration \(cluster.committedConfiguration) at index \
      \(index). Expected it to have stored and committed that entry, but its configuration is \
      \(cluster.configuration(victim)) and its commit index is \(commitIndex).
      """,
      advice: "Keep replicating to a removed server for `timeoutHeartbeats` heartbeats after its removal is committed.")
  }

  /// `method` is 1 for joint consensus, and 2 for the single-server method.
  @Test("A removed server learns of its removal and starts no elections", .graded("§6"), arguments: [1, 2])
  func told(method: Int) {
    lab.examine(
      servers: 4, seeds: 3, settings: method == 1 ? Settings() : singleServerChanges, covering: .committedConfiguration
    ) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let victim = ServerID(leader.number % 4 + 1)
      try cluster.commitChange(.remove(victim), expectingVoters: cluster.servers.subtracting([victim]))
      try cluster.run(for: .milliseconds(500))
      try expectRemovalKnown(to: victim, in: cluster)

      let elections = cluster.coverage[.election]
      try cluster.run(for: .seconds(5))
      try require(
        cluster.coverage[.election] == elections, .convention(.candidacy),
        """
        Expected no elections, because \(victim) knows that it was removed, but counted \
        \(cluster.coverage[.election] - elections).
        """
      )

      // A second server also learns of its removal, even if only the leader's snapshot lists it as a member.
      try cluster.compactAll()
      let remaining = cluster.servers.subtracting([victim])
      let followers = remaining.subtracting([try cluster.awaitReadyLeader()])
      guard let secondVictim = followers.min() else { return }
      try cluster.commitChange(.remove(secondVictim), expectingVoters: remaining.subtracting([secondVictim]))
      try cluster.run(for: .milliseconds(500))
      try expectRemovalKnown(to: secondVictim, in: cluster)
    }
  }

  /// `method` is 1 for joint consensus, and 2 for the single-server method.
  @Test("A removed server learns of its removal even if the commit is slow", .graded("§6"), arguments: [1, 2])
  func toldLate(method: Int) {
    lab.examine(
      servers: 5, settings: method == 1 ? Settings() : singleServerChanges, link: .fifo,
      covering: .committedConfiguration
    ) { cluster in
      let leader = try cluster.awaitReadyLeader()
      try cluster.run(for: .milliseconds(100))
      // The second time, the delay begins only with C_new, and the removed server's own replies still arrive.
      for delaysOnlyNewConfiguration in [false, true] {
        let oldVoters = cluster.committedConfiguration.voters
        let victim = oldVoters.subtracting([leader]).min() ?? leader
        let remaining = oldVoters.subtracting([victim])
        try cluster.beginChange(.remove(victim), at: leader)
        if delaysOnlyNewConfiguration {
          _ = try cluster.run(until: { $0.configuration(leader) == voters(remaining) }, within: .seconds(1))
        }

        // The voters' replies are dropped for 40 heartbeats, which is twice `timeoutHeartbeats`.
        cluster.world { $0.cut(from: delaysOnlyNewConfiguration ? remaining : oldVoters, to: [leader]) }
        try cluster.run(for: .seconds(2))
        guard try cluster.reached(cluster.leads(leader), "\(leader) to remain the leader") else { return }

        cluster.reconnect()
        _ = try cluster.run(until: { $0.committedConfiguration == voters(remaining) }, within: .seconds(2))
        try cluster.run(for: .milliseconds(500))
        try expectRemovalKnown(to: victim, in: cluster)
      }
    }
  }

  @Test("The leader eventually stops replicating to a removed server", .graded("§6"))
  func leak() {
    lab.examine(servers: 4, seeds: 2, covering: .committedConfiguration) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let victim = ServerID(leader.number % 4 + 1)
      try cluster.commitChange(.remove(victim), expectingVoters: cluster.servers.subtracting([victim]))
      try cluster.run(for: .seconds(3))

      let messagesBefore = cluster.simulation.world.traffic(from: leader, to: victim).messages
      for number in 1...5 { try cluster.commit(command(number), by: cluster.committedConfiguration.voters) }
      try cluster.run(for: .seconds(1))
      let messagesAfter = cluster.simulation.world.traffic(from: leader, to: victim).messages
      try require(
        messagesAfter == messagesBefore, .convention(.cost),
        """
        Expected no messages to \(victim) three seconds after its removal, but \(leader) sent it \
        \(messagesAfter - messagesBefore) in one second.
        """,
        advice: "Stop replicating to a removed server `timeoutHeartbeats` heartbeats after its removal is committed.")
    }
  }

  @Test("The leader stops contacting a removed server once the entry that removed it is compacted", .graded("§6, §7"))
  func compacted() {
    let manualCompaction = Settings(snapshots: SnapshotSettings(interval: nil))
    lab.examine(servers: 5, settings: manualCompaction, link: .fifo, covering: .committedConfiguration, .compaction) {
      cluster in
      let leader = try cluster.awaitReadyLeader()
      let firstVictim = ServerID(leader.number % 5 + 1)
      let secondVictim = ServerID((leader.number + 1) % 5 + 1)
      try cluster.commitChange(.remove(firstVictim), expectingVoters: cluster.servers.subtracting([firstVictim]))
      try cluster.run(for: .seconds(2))
      try cluster.compactAll()

      let messagesBefore = cluster.simulation.world.traffic(from: leader, to: firstVictim).messages
      try cluster.commitChange(
        .remove(secondVictim), expectingVoters: cluster.servers.subtracting([firstVictim, secondVictim]))
      try cluster.run(for: .milliseconds(300))
      let messagesAfter = cluster.simulation.world.traffic(from: leader, to: firstVictim).messages
      try require(
        messagesAfter == messagesBefore, .convention(.cost),
        """
        \(leader) compacted \(firstVictim)'s removal into a snapshot and then removed \(secondVictim). Expected it \
        to send no messages to \(firstVictim), but it sent \(messagesAfter - messagesBefore).
        """,
        advice: "After a compaction, discard the configurations that the snapshot replaced.")
    }
  }
}
