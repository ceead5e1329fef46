import Checkers
import LabSuite
import LogReplication
import Membership
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: servers that lose their disks, and start again under their old identifiers (thesis §11.7.2).
@Suite("Servers without their disks")
struct WipedServers {
  @Test(
    "A server without its disk neither votes nor starts elections until it holds an entry",
    .graded("RethinkDB #5289"))
  func wiped() {
    lab.examine(servers: 4, voters: [1, 2, 3], link: inOrder, covering: .committedConfiguration) { cluster in
      try cluster.elect(1, with: [2])
      _ = try cluster.converse(1, with: 2)
      _ = try cluster.converse(1, with: 3)
      // S1 and S2 commit what S3 lacks. Then S1 crashes, and S2 loses its disk.
      cluster.isolate(3)
      try cluster.commit(command("precious"), by: [1, 2])
      try cluster.crash(1)
      try cluster.wipe(2)
      try cluster.startBlank(2)
      let request = cluster.request(of: cluster.term(3).next, last: at(9, 9))
      let step = try cluster.hand(request, from: 3, to: 2)
      try require(
        step.sent.isEmpty, .stickiness,
        "S2 holds no entry and belongs to no cluster, and S3 requests its vote. Expected: no reply. It replies.",
        advice: "A server without a configuration and without an entry may have lost its disk. May it vote?")
      cluster.reconnect()
      try cluster.expectNoLeader(among: [2, 3], for: .seconds(2))
      try cluster.start(1)
      try cluster.run(for: .seconds(1))
      try cluster.expectCluster([1, 2, 3])
    }
  }

  @Test("A server without its disk is removed, and added again", .graded("Thesis §11.7.2"))
  func removedAndAdded() {
    lab.examine(servers: 3, seeds: 3, covering: .committedConfiguration) { cluster in
      for number in 1...3 { try cluster.commit(command(number)) }
      try cluster.wipe(3)
      try cluster.make(.remove(3), of: [1, 2])
      try cluster.startBlank(3)
      try cluster.run(for: .milliseconds(300))
      let leader = try cluster.awaitReadiness()
      try cluster.begin(.add(3), at: leader)
      try cluster.run(for: .milliseconds(300))
      try expectTruth(of: 3, at: leader, cluster, "S3 lost its disk, was removed, and is added again")
      try cluster.make(.add(3), of: [1, 2, 3])
      try cluster.run(for: .milliseconds(300))
      try cluster.expectCluster([1, 2, 3])
      try cluster.expectSameLogs(of: [1, 2, 3])
    }
  }

  /// Fails if the leader takes a server to hold more than it does.
  private func expectTruth(of id: ServerID, at leader: ServerID, _ cluster: Cluster, _ story: String) throws {
    let match = cluster.progress(of: id, at: leader)?.matchIndex ?? .zero
    let last = cluster.status(id)?.last ?? .origin
    try require(
      match <= last.index, .progress,
      "\(story). Its log ends at \(last). Expected at \(leader): a matchIndex not beyond it. It is \(match).")
  }

  /// S1 leads. S3 acknowledges four entries, and its last reply is delayed. Meanwhile S3 is removed, loses its disk,
  /// and is added again, all in one term. Then the reply arrives.
  @Test(
    "A reply from before a server lost its disk says nothing about its new log", .graded("etcd #21178"),
    arguments: [true, false])
  func lateReply(isSingle: Bool) {
    lab.examine(servers: 3, settings: isSingle ? oneAtATime : Settings(), link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      for number in 1...3 { try cluster.accept(command(number), by: 1) }
      for _ in 1...3 { try cluster.deliver(.appendEntries, from: 1, to: 3) }
      try cluster.deliver(.appendEntries, from: 1, to: 3)
      for _ in 1...3 { try cluster.deliver(.appendEntriesReply, from: 3, to: 1) }
      let reply = try cluster.intercept(.appendEntriesReply, from: 3, to: 1)
      _ = try cluster.converse(1, with: 2)
      try cluster.begin(.remove(3), at: 1)
      for _ in 1...3 { _ = try cluster.converse(1, with: 2) }
      try require(
        cluster.committedConfiguration == voters([1, 2]), .changesComplete,
        """
        S1 and S2 have exchanged all messages. Expected: {S1, S2} is committed. It is \
        \(cluster.committedConfiguration).
        """
      )
      cluster.dropAll()
      try cluster.wipe(3)
      try cluster.startBlank(3)
      try cluster.begin(.add(3), at: 1)
      try cluster.deliver(reply)
      try expectTruth(
        of: 3, at: 1, cluster, "S3 was removed, lost its disk, and is added again. A reply from before that arrives")
      try require(
        cluster.configuration(1) == voters([1, 2]), .changesComplete,
        "S3 has received nothing since it lost its disk. Expected: it does not vote yet. It does.")
      cluster.dropAll()
      try cluster.run(for: .seconds(1))
      try cluster.expectCluster([1, 2, 3])
      try cluster.run(for: .milliseconds(300))
      try cluster.expectSameLogs(of: [1, 2, 3])
    }
  }

  /// The same by chance: nothing is injected, but a third of all messages is delayed by up to a second.
  @Test(
    "A server is removed, loses its disk, and is added again, while messages are delayed", .graded("etcd #21178"))
  func delays() {
    lab.examine(servers: 3, seeds: 40, covering: .committedConfiguration, .reorderedMessage) { cluster in
      for number in 1...3 { try cluster.commit(command(number)) }
      let leader = try cluster.awaitReadiness()
      let victim = ServerID(leader.number % 3 + 1)
      let others = cluster.servers.subtracting([victim])
      cluster.world { world in world.network.changeAll { $0.delay = 0.3 } }
      for number in 4...8 {
        try cluster.propose(command(number), to: leader)
        try cluster.run(for: .milliseconds(30))
      }
      try cluster.make(.remove(victim), of: others)
      try cluster.wipe(victim)
      try cluster.startBlank(victim)
      if cluster.leader == leader, try cluster.change(.add(victim), at: leader) == .accepted {
        for _ in 1...20 {
          try cluster.run(for: .milliseconds(100))
          guard cluster.leads(leader) else { break }
          try expectTruth(of: victim, at: leader, cluster, "\(victim) was removed, lost its disk, and is added again")
        }
      }
      cluster.world { $0.heal() }
      try cluster.run(for: .seconds(3))
      let now = try cluster.awaitReadiness()
      if cluster.committedConfiguration != voters([1, 2, 3]) { try cluster.make(.add(victim), of: [1, 2, 3]) }
      try cluster.run(for: .milliseconds(500))
      try cluster.expectCluster([1, 2, 3])
      try cluster.run(for: .milliseconds(300))
      try expectTruth(
        of: victim, at: cluster.leader ?? now, cluster, "\(victim) was removed, lost its disk, and is added again")
      try cluster.expectSameLogs(of: [1, 2, 3])
    }
  }

  @Test(
    "A leader that learns that a voter lost its disk starts over with it", .graded("§5.3; thesis §11.7.2"),
    arguments: [true, false])
  func startsOver(isCompacted: Bool) {
    let settings = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16))
    lab.examine(servers: 3, settings: settings, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      for number in 1...3 { try cluster.accept(command(number), by: 1) }
      for id: ServerID in [2, 3] { _ = try cluster.converse(1, with: id) }
      if isCompacted { try cluster.compact(1) }
      try cluster.wipe(3)
      try cluster.startBlank(3)
      cluster.dropAll()
      for _ in 1...3 {
        try cluster.fire(.heartbeat, of: 1)
        _ = try cluster.converse(1, with: 3)
      }
      try cluster.run(for: .milliseconds(500))
      try require(
        cluster.status(3)?.last == cluster.status(1)?.last && cluster.progress(of: 3, at: 1)?.matchIndex == 4,
        .replication,
        """
        S3 lost its disk and reports a conflict at an index that S1 takes it to hold. Expected: S1 sends it everything \
        again, up to \(cluster.status(1)?.last ?? .origin). Its log ends at \(cluster.status(3)?.last ?? .origin), and \
        matchIndex is \(cluster.progress(of: 3, at: 1)?.matchIndex ?? .zero).
        """,
        advice: "What does the leader do when a new reply reports a conflict at or below matchIndex?")
      try cluster.expectCluster([1, 2, 3])
    }
  }
}
