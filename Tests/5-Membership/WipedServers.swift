import Checkers
import LabSuite
import LogReplication
import Membership
import Simulator
import Testing
import Vocabulary

/// Tests servers that lose their disks and restart under their old IDs (thesis §3.8).
@Suite("Wiped servers")
struct WipedServers {
  /// Runs a scenario in which a server loses its disk. Raft assumes that this never happens, so tolerating it is a
  /// convention of this course, whichever check fails afterward.
  private func examineDiskLoss(
    servers: Int, voters: ServerSet? = nil, seeds: Int = 1, settings: Settings = Settings(), link: Link = Link(),
    at location: SourceLocation = #_sourceLocation, _ scenario: @escaping (inout Cluster) throws -> Void
  ) {
    lab.examine(
      servers: servers, voters: voters, seeds: seeds, settings: settings, link: link, covering: .crash, at: location
    ) { cluster in
      do {
        try scenario(&cluster)
      } catch var violation as Violation where !cluster.simulation.wipedServers.isEmpty {
        violation.category = .convention
        throw violation
      }
    }
  }

  @Test(
    "A wiped server neither votes nor starts elections while its log is empty",
    .graded("RethinkDB #5289"))
  func wiped() {
    examineDiskLoss(servers: 4, voters: [1, 2, 3], link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.replicate(from: 1, to: [2])
      try cluster.replicate(from: 1, to: [3])

      // S1 and S2 commit an entry that S3 lacks. Then S1 crashes and S2 loses its disk.
      cluster.isolate(3)
      try cluster.commit(command("precious"), by: [1, 2])
      try cluster.crash(1)
      try cluster.wipe(2)
      // S2 starts blank: it has neither a log nor a configuration.
      try cluster.startBlank(2)
      cluster.reconnect()

      try cluster.campaign(3)
      let step = try cluster.deliver(.requestVote, from: 3, to: 2)
      try require(
        step.sent.isEmpty, .convention(.stickiness),
        "Expected S2, which has no configuration and an empty log, to ignore S3's RequestVote, but it replied.",
        advice: "A server with no configuration and an empty log may have lost its disk, so it must not vote.")

      try cluster.expectNoLeader(among: [2, 3], for: .seconds(2))
      try cluster.start(1)
      try cluster.run(for: .seconds(1))
      try cluster.expectWorkingCluster(voters: [1, 2, 3])
    }
  }

  @Test("A wiped server can be removed and added again", .graded("Thesis §3.8"))
  func removedAndAdded() {
    examineDiskLoss(servers: 3, seeds: 3) { cluster in
      for number in 1...3 { try cluster.commit(command(number)) }
      try cluster.wipe(3)
      try cluster.commitChange(.remove(3), expectingVoters: [1, 2])
      try cluster.startBlank(3)
      try cluster.run(for: .milliseconds(300))
      let leader = try cluster.awaitReadyLeader()
      try cluster.beginChange(.add(3), at: leader)
      try cluster.run(for: .milliseconds(300))
      try expectMatchIndexWithinLog(
        of: 3, at: leader, in: cluster, "S3 lost its disk, was removed, and was added again")
      try cluster.commitChange(.add(3), expectingVoters: [1, 2, 3])
      try cluster.run(for: .milliseconds(300))
      try cluster.expectWorkingCluster(voters: [1, 2, 3])
      try cluster.awaitSameLogs(of: [1, 2, 3])
    }
  }

  /// Checks that the leader's match index for a server does not exceed the end of that server's log.
  private func expectMatchIndexWithinLog(
    of id: ServerID, at leader: ServerID, in cluster: Cluster, _ context: String
  ) throws {
    let matchIndex = cluster.progress(of: id, at: leader)?.matchIndex ?? .zero
    let last = cluster.status(id)?.last ?? .origin
    try require(
      matchIndex <= last.index, .convention(.followerProgress),
      """
      \(context). Its log ends at \(last). Expected \(leader)'s matchIndex for it not to exceed that index, but it \
      is \(matchIndex).
      """)
  }

  /// S3 acknowledges four entries to the leader, S1, but its last reply is delayed. Within the same term, S3 is
  /// removed, loses its disk and is added again. Then the delayed reply arrives. `isSingle` selects the single-server
  /// method.
  @Test(
    "The leader ignores a reply that a server sent before losing its disk", .graded("raft-rs #571"),
    arguments: [true, false])
  func lateReply(isSingle: Bool) {
    examineDiskLoss(servers: 3, settings: isSingle ? singleServerChanges : Settings(), link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      for number in 1...3 { try cluster.accept(command(number), by: 1) }
      try cluster.replicateEntry(4, from: 1, to: 3)
      let replies = cluster.interceptAll(.appendEntriesReply, from: 3, to: 1)
      try cluster.commitLog(of: 1, with: [2])

      try cluster.beginChange(.remove(3), at: 1)
      try cluster.finishChange(to: [1, 2], at: 1, with: [2])
      cluster.dropAll()
      try cluster.wipe(3)
      try cluster.startBlank(3)
      try cluster.beginChange(.add(3), at: 1)
      let configuration = cluster.configuration(1)

      for reply in replies { try cluster.deliver(reply) }
      try expectMatchIndexWithinLog(
        of: 3, at: 1, in: cluster,
        "S3 was removed, lost its disk, and was added again. Then one of its old replies reached S1")
      try require(
        cluster.configuration(1) == configuration, .convention(.changesComplete),
        "Expected S3 not to be a voter yet, because it has received nothing since losing its disk, but it is one.")

      cluster.dropAll()
      try cluster.run(for: .seconds(1))
      try cluster.expectWorkingCluster(voters: [1, 2, 3])
      try cluster.run(for: .milliseconds(300))
      try cluster.awaitSameLogs(of: [1, 2, 3])
    }
  }

  /// A randomized version of `lateReply`, in which about a third of all messages are delayed by up to a second.
  @Test(
    "A server can be removed, wiped and added again while messages are delayed", .graded("raft-rs #571"))
  func delays() {
    examineDiskLoss(servers: 3, seeds: 40) { cluster in
      for number in 1...3 { try cluster.commit(command(number)) }
      let leader = try cluster.awaitReadyLeader()
      let victim = ServerID(leader.number % 3 + 1)
      let others = cluster.servers.subtracting([victim])
      cluster.world { world in world.network.changeAll { $0.delay = 0.3 } }
      for number in 4...8 {
        try cluster.propose(command(number), to: leader)
        try cluster.run(for: .milliseconds(30))
      }

      try cluster.commitChange(.remove(victim), expectingVoters: others)
      try cluster.wipe(victim)
      try cluster.startBlank(victim)
      if cluster.leader == leader, try cluster.change(.add(victim), at: leader) == .accepted {
        for _ in 1...20 {
          try cluster.run(for: .milliseconds(100))
          guard cluster.leads(leader) else { break }
          try expectMatchIndexWithinLog(
            of: victim, at: leader, in: cluster, "\(victim) was removed, lost its disk, and was added again")
        }
      }

      cluster.world { $0.heal() }
      try cluster.run(for: .seconds(3))
      let latestLeader = try cluster.awaitReadyLeader()
      if cluster.committedConfiguration != voters([1, 2, 3]) {
        try cluster.commitChange(.add(victim), expectingVoters: [1, 2, 3])
      }
      try cluster.run(for: .milliseconds(500))
      try cluster.expectWorkingCluster(voters: [1, 2, 3])
      try cluster.run(for: .milliseconds(300))
      try expectMatchIndexWithinLog(
        of: victim, at: cluster.leader ?? latestLeader, in: cluster,
        "\(victim) was removed, lost its disk, and was added again")
      try cluster.awaitSameLogs(of: [1, 2, 3])
    }
  }

  @Test(
    "The leader restarts replication when it detects that a voter lost its disk", .graded("§5.3; thesis §3.8"),
    arguments: [true, false])
  func startsOver(isCompacted: Bool) {
    let settings = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16))
    examineDiskLoss(servers: 3, settings: settings, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      for number in 1...3 { try cluster.accept(command(number), by: 1) }
      try cluster.replicate(from: 1, to: [2, 3])
      if isCompacted { try cluster.compact(1) }

      try cluster.wipe(3)
      try cluster.startBlank(3)
      cluster.dropAll()
      try cluster.run(for: .seconds(1))

      try require(
        cluster.status(3)?.last == cluster.status(1)?.last && cluster.progress(of: 3, at: 1)?.matchIndex == 4,
        .convention(.replication),
        """
        S3 lost its disk one second ago, after it had acknowledged four entries. Expected S1 to resend \
        everything through \(cluster.status(1)?.last ?? .origin), but S3's log ends at \
        \(cluster.status(3)?.last ?? .origin) and its matchIndex is \
        \(cluster.progress(of: 3, at: 1)?.matchIndex ?? .zero).
        """,
        advice: "Reset a follower's progress when a recent reply reports a conflict at or below its matchIndex.")
      try cluster.expectWorkingCluster(voters: [1, 2, 3])
    }
  }
}
