import Checkers
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// Tests that new servers receive the log before they become voters (§6; thesis §4.2.1).
@Suite("New servers")
struct NewServers {
  /// Runs a scenario in which S1 is the leader of {S1, S2, S3} and has committed its first entry with S2.
  private func examineWithLeader(
    servers: Int = 4, absent: ServerSet = [], settings: Settings = Settings(),
    _ scenario: @escaping (inout Cluster) throws -> Void
  ) {
    lab.examine(servers: servers, voters: [1, 2, 3], absent: absent, settings: settings, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.commitLog(of: 1, with: [2])
      try scenario(&cluster)
    }
  }

  @Test("New servers receive the log before they become voters", .graded("§6; thesis §4.2.1"))
  func begins() {
    examineWithLeader { cluster in
      try cluster.beginChange(.add(4), at: 1)
      try cluster.expect(
        1, hasConfiguration: voters([1, 2, 3]), "S1 was asked to add S4, whose log is still empty",
        else: .convention(.latestConfiguration),
        advice: "Append the next configuration only after the new servers have caught up.")
      try cluster.fire(.heartbeat, of: 1)
      let isSent = cluster.inFlight(.appendEntries).contains { $0.receiver == 4 }
      try require(
        isSent, .progress(.changesComplete),
        "Expected S1 to send AppendEntries to S4, which is being added, but it did not.")
    }
  }

  @Test(
    "The leader appends C_old,new once a new server catches up, and aborts if the server is too slow",
    .graded("§6, Figure 11"))
  func caughtUp() {
    examineWithLeader { cluster in
      try cluster.beginChange(.add(4), at: 1)
      try cluster.replicate(from: 1, to: [4], expecting: "S1 to append C_old,new") { $0.configuration(1).isJoint }
      try cluster.expect(
        1, hasConfiguration: joint([1, 2, 3], [1, 2, 3, 4]), "S4 has every entry that S1 had when the change started")
    }

    // S4 always lags 190 ms behind S1, so both catch-up rounds are too slow.
    examineWithLeader(settings: Settings(membership: MembershipSettings(rounds: 2))) { cluster in
      try cluster.beginChange(.add(4), at: 1)
      // A design without a catch-up phase skips the rest.
      guard try cluster.reachedCatchUp(at: 1) else { return }
      for round in 1...2 {
        let goal = cluster.status(1)?.last.index ?? .zero
        try cluster.replicateEntry(goal, from: 1, to: 4)
        let replies = cluster.interceptAll(.appendEntriesReply, from: 4, to: 1)
        cluster.isolate(4)
        cluster.drop(.appendEntries, of: [4])
        try cluster.run(for: .milliseconds(190))
        try cluster.accept(command(round), by: 1)
        try cluster.fire(.heartbeat, of: 1)
        cluster.reconnect()
        for reply in replies { try cluster.deliver(reply) }
        try cluster.expect(
          1, hasConfiguration: voters([1, 2, 3]),
          """
          Catch-up round \(round) took 190 ms, longer than the minimum election timeout of 150 ms, and S4 still lacks \
          an entry
          """, else: .convention(.latestConfiguration),
          advice: "Check how a catch-up round is timed, and what follows a round that took too long.")
      }
      try cluster.expectOutcome(.notCaughtUp([4]))
    }
  }

  @Test("A new server must also catch up on uncommitted entries", .graded("Thesis §4.2.1"))
  func uncommitted() {
    examineWithLeader(settings: oneEntryInFlight) { cluster in
      for number in 1...3 { try cluster.accept(command(number), by: 1) }
      try cluster.beginChange(.add(4), at: 1)
      guard try cluster.reachedCatchUp(at: 1) else { return }

      try cluster.replicate(from: 1, to: [4], expecting: "S1 to append C_old,new") { $0.configuration(1).isJoint }
      try require(
        cluster.log(4).count >= 4, .convention(.changesComplete),
        """
        S1's log ended at index 4 when the change started. Expected S1 to wait for S4 to catch up, but it appended \
        \(cluster.configuration(1)) while S4 had \(count(cluster.log(4).count, "entry", "entries")).
        """)
      try cluster.expect(
        1, hasConfiguration: joint([1, 2, 3], [1, 2, 3, 4]), "S4 has every entry that S1 had when the change started")
    }
  }

  /// `method` is 1 for joint consensus, and 2 for the single-server method.
  @Test("A server that is down or does not exist is not added", .graded("Thesis §4.2.1"), arguments: [1, 2])
  func absent(method: Int) {
    lab.examine(
      servers: 5, voters: [1, 2, 3], absent: [4], settings: method == 1 ? Settings() : singleServerChanges
    ) { cluster in
      // S4 is down, and S9 does not exist.
      for id: ServerID in [4, 9] {
        let leader = try cluster.awaitReadyLeader()
        try cluster.beginChange(.add(id), at: leader)
        try cluster.run(for: .milliseconds(500))
        try cluster.commit(command("meanwhile"), by: [1, 2, 3], within: .milliseconds(300))
        try cluster.run(for: .seconds(2))
        try cluster.expectOutcome(.notCaughtUp([id]))
        try cluster.expectWorkingCluster(voters: [1, 2, 3])
      }

      if method == 1 {
        try cluster.beginChange(.replace(with: [1, 2, 3, 4, 5]), at: try cluster.awaitReadyLeader())
        try cluster.run(for: .seconds(3))
        try cluster.expectOutcome(.notCaughtUp([4]))
      }

      try cluster.start(4)
      try cluster.commitChange(.add(4), expectingVoters: [1, 2, 3, 4])
    }
  }

  /// S4 receives the first `held` entries. The network drops every request that contains a later one.
  @Test(
    "A change is aborted if a new server replies but makes no progress", .graded("Thesis §4.2.1"),
    arguments: [0, 1] as [Index])
  func stuck(held: Index) {
    examineWithLeader(settings: oneEntryInFlight) { cluster in
      for number in 1...3 { try cluster.accept(command(number), by: 1) }
      try cluster.beginChange(.add(4), at: 1)
      guard try cluster.reachedCatchUp(at: 1) else { return }

      for heartbeat in 1...60 where cluster.simulation.world.outcomes.isEmpty {
        try cluster.fire(.heartbeat, of: 1)
        try cluster.replicate(from: 1, to: [2])
        for _ in 1...3 {
          for envelope in cluster.interceptAll(.appendEntries, from: 1, to: 4) {
            guard case .appendEntries(let request) = envelope.message else { continue }
            if request.entries.isEmpty || request.lastIndex <= held { try cluster.deliver(envelope) }
          }
          try cluster.deliverAll(.appendEntriesReply)
        }
        cluster.dropAll()
        try require(
          heartbeat < 45, .convention(.changesComplete),
          """
          S4 has only \(count(cluster.log(4).count, "entry", "entries")) after 45 heartbeats. \
          Expected S1 to abort the change, because `timeoutHeartbeats` is 20 heartbeats, but it did not.
          """)
      }

      try cluster.expectOutcome(.notCaughtUp([4]))
    }
  }

  @Test(
    "The cluster stays available while a new server catches up slowly, even with one voter down",
    .graded("Thesis §4.2.1"))
  func availability() {
    let settings = Settings(replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 20), window: 1))
    lab.examine(servers: 4, voters: [1, 2, 3], settings: settings, link: .fifo, covering: .committedConfiguration) {
      cluster in
      let leader = try cluster.awaitReadyLeader()
      for number in 1...2000 {
        try cluster.propose(command(number), to: leader)
        if number % 20 == 0 { try cluster.run(for: .milliseconds(50)) }
      }
      try cluster.run(for: .seconds(1))

      let victim = ServerID(leader.number % 3 + 1)
      cluster.world { $0.network[leader, 4].latency = .milliseconds(20) ... .milliseconds(20) }
      try cluster.beginChange(.add(4), at: leader)
      guard try cluster.reachedCatchUp(at: leader) else { return }

      try cluster.crash(victim)
      let others = ServerSet([1, 2, 3]).subtracting([victim])
      for number in 1...20 {
        try cluster.commit(command("meanwhile \(number)"), by: others, within: .milliseconds(200))
      }

      let isCommitted = try cluster.run(
        until: { $0.committedConfiguration == voters([1, 2, 3, 4]) }, within: .seconds(30))
      try require(
        isCommitted, .convention(.changesComplete),
        "Expected S4 to catch up on 2,000 entries and be added within 30 seconds, but it was not.")
      try cluster.conventions.require(
        cluster.log(4).count > 2000, .convention(.changesComplete),
        "Expected S4 to have more than 2,000 entries once it is a voter, but it has \(cluster.log(4).count).")
    }
  }

  @Test("A server that is catching up neither starts elections nor counts toward a quorum", .graded("Thesis §4.2.1"))
  func learners() {
    lab.examine(servers: 5, voters: [1, 2, 3], seeds: 3, link: .fifo) { cluster in
      let leader = try cluster.awaitReadyLeader()
      // S5's replies are dropped for a while, so S4 has to wait for it.
      cluster.world { $0.cut(from: [5], to: $0.servers) }
      try cluster.beginChange(.replace(with: [1, 2, 3, 4, 5]), at: leader)
      try cluster.run(for: .milliseconds(300))
      guard try cluster.reachedCatchUp(at: leader) else { return }

      let others = ServerSet([1, 2, 3]).subtracting([leader])
      cluster.partition([leader, 4, 5], from: others)
      let initialCommitIndex = cluster.commitIndex(leader)
      try cluster.propose(command("alone"), to: leader)
      try cluster.run(for: .milliseconds(400))
      try require(
        cluster.commitIndex(leader) == initialCommitIndex, .safety(.leaderCompleteness),
        """
        \(leader) is partitioned from \(others), and S4 and S5 are not voters yet. Expected its commit index to stay \
        at \(initialCommitIndex), but it advanced to \(cluster.commitIndex(leader)).
        """,
        advice: "Do not count a server that is still catching up toward the quorum.")

      try cluster.crash(leader)
      cluster.world { $0.heal() }
      try cluster.expectNoLeader(among: [4, 5], for: .seconds(2))
      try cluster.start(leader)
      try cluster.run(for: .seconds(1))
      try cluster.expectWorkingCluster(voters: [1, 2, 3])
    }
  }

  @Test("Replication restarts from scratch for a server that is removed and added again", .graded("Thesis §4.2.1"))
  func addedAgain() {
    let manualCompaction = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16))
    lab.examine(servers: 3, settings: manualCompaction, link: .fifo, covering: .committedConfiguration) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      for number in 1...4 { try cluster.accept(command(number), by: 1) }
      try cluster.commitLog(of: 1, with: [2])
      try cluster.compact(1)

      // S3 lacks these entries, so S1 sends it a snapshot. Only the first chunk arrives.
      cluster.dropAll()
      try cluster.beginSnapshotTransfer(from: 1, to: 3)
      try cluster.deliver(.installSnapshot, from: 1, to: 3)
      try cluster.deliver(.installSnapshotReply, from: 3, to: 1)
      cluster.dropAll()

      try cluster.beginChange(.remove(3), at: 1)
      try cluster.finishChange(to: [1, 2], at: 1, with: [2])
      try cluster.fire(.heartbeat, of: 1)
      try cluster.beginChange(.add(3), at: 1)
      cluster.dropAll()
      for _ in 1...5 {
        try cluster.fire(.heartbeat, of: 1)
        try cluster.replicate(from: 1, to: [2])
      }

      for envelope in cluster.inFlight(.installSnapshot) {
        guard case .installSnapshot(let chunk) = envelope.message else { continue }
        try require(
          chunk.offset == 0, .convention(.snapshotSending),
          """
          S3 is being added again, so its state is unknown to S1. Expected any snapshot transfer to start at offset 0, \
          but S1 sent "\(chunk)".
          """,
          advice: "When a server is added again, reset its replication progress. It may have lost its disk.")
      }
    }
  }

  @Test("A new server receives a snapshot if the leader's log is compacted", .graded("§6, §7"))
  func snapshot() {
    lab.examine(
      servers: 5, voters: [1, 2, 3], seeds: 3, settings: compacting, covering: .committedConfiguration,
      .installedSnapshot
    ) { cluster in
      for number in 1...30 { try cluster.commit(command(number), by: [1, 2, 3]) }
      try cluster.commitChange(.replace(with: [3, 4, 5]), expectingVoters: [3, 4, 5])
      try cluster.run(for: .seconds(1))
      try cluster.expectWorkingCluster(voters: [3, 4, 5])
    }
  }

  @Test("A change is not aborted while a new server receives a large snapshot", .graded("Thesis §4.2.1"))
  func largeSnapshot() {
    let settings = Settings(
      snapshots: SnapshotSettings(interval: nil, chunkSize: 16), membership: MembershipSettings(timeoutHeartbeats: 5))
    lab.examine(
      servers: 4, voters: [1, 2, 3], settings: settings, link: .fifo, covering: .installedSnapshot,
      .committedConfiguration
    ) { cluster in
      let leader = try cluster.awaitReadyLeader()
      cluster.world { $0.setSnapshotSize(800, of: leader) }
      for number in 1...3 { try cluster.commit(command(number), by: [1, 2, 3]) }
      try cluster.compact(leader)

      // The 50 chunks take two seconds, while `timeoutHeartbeats` corresponds to a quarter of a second.
      cluster.world { $0.network[leader, 4].latency = .milliseconds(38) ... .milliseconds(38) }
      try cluster.beginChange(.add(4), at: leader)
      let isCommitted = try cluster.run(
        until: { $0.committedConfiguration == voters([1, 2, 3, 4]) }, within: .seconds(10))
      try require(
        isCommitted, .progress(.changesComplete),
        """
        S4 needs a snapshot of 50 chunks, which takes longer than `timeoutHeartbeats` to send. Expected S4 to be \
        added, but it was not. The last announced outcome is \
        "\(cluster.simulation.world.outcomes.last?.description ?? "none")".
        """,
        advice: "Check that the leader sends the snapshot and counts acknowledged bytes as catch-up progress.")
      try cluster.expectWorkingCluster(voters: [1, 2, 3, 4])
    }
  }

  @Test("A new server that needs a snapshot is added under continuous load", .graded("Thesis §4.2.1, §7"))
  func underLoad() {
    let manualCompaction = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16))
    let link = Link(latency: .milliseconds(5) ... .milliseconds(5))
    lab.examine(servers: 4, voters: [1, 2, 3], settings: manualCompaction, link: link, covering: .installedSnapshot) {
      cluster in
      let leader = try cluster.awaitReadyLeader()
      cluster.world { $0.setSnapshotSize(16 * 64, of: leader) }
      for number in 1...700 {
        try cluster.propose(command(number), to: leader)
        if number % 30 == 0 { try cluster.compact(leader) }
        if number == 40 { try cluster.beginChange(.add(4), at: leader) }
        try cluster.run(for: .milliseconds(3))
        if cluster.committedConfiguration == voters([1, 2, 3, 4]) { return }
      }
      throw Violation(
        .convention(.changesComplete),
        """
        S4 needs a snapshot that takes 640 ms to send. A command arrives every 3 ms, and \(leader) compacts its log \
        every 90 ms. Expected S4 to be added within two seconds, but it was not.
        """,
        advice: "Check that the leader keeps the entries that S4 will need after installing the snapshot.")
    }
  }
}
