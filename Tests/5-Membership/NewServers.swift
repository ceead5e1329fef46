import Checkers
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: servers that are added receive the log before they vote (§6; thesis §4.2.1).
@Suite("New servers")
struct NewServers {
  /// S1 leads {S1, S2, S3}, and has committed its first entry with S2.
  private func lead(
    servers: Int = 4, absent: ServerSet = [], settings: Settings = Settings(),
    _ story: @escaping (inout Cluster) throws -> Void
  ) {
    lab.examine(servers: servers, voters: [1, 2, 3], absent: absent, settings: settings, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.exchange(.appendEntries, from: 1, to: 2)
      try story(&cluster)
    }
  }

  @Test("A change first sends the log to the new servers, which do not vote yet", .graded("§6; thesis §4.2.1"))
  func begins() {
    lead { cluster in
      try cluster.begin(.add(4), at: 1)
      try cluster.expect(1, inForce: voters([1, 2, 3]), "S1 was asked to add S4, which holds nothing yet")
      try cluster.fire(.heartbeat, of: 1)
      let isSent = cluster.inFlight(.appendEntries).contains { $0.receiver == 4 }
      try require(
        isSent, .changesComplete, "S1 was asked to add S4. Expected: S1 sends it AppendEntries. It does not.")
    }
  }

  @Test(
    "When the new servers have caught up, C_old,new is appended; one that is too slow is given up",
    .graded("§6, Figure 11"))
  func caughtUp() {
    lead { cluster in
      try cluster.begin(.add(4), at: 1)
      try cluster.fire(.heartbeat, of: 1)
      _ = try cluster.converse(1, with: 4)
      try cluster.expect(1, inForce: joint([1, 2, 3], [1, 2, 3, 4]), "S4 holds what S1 held when the change began")
    }
    // The test plays S4, which always has what S1 had 190 ms before.
    lead(absent: [4], settings: Settings(membership: MembershipSettings(rounds: 2))) { cluster in
      try cluster.begin(.add(4), at: 1)
      for round in 1...2 {
        let goal = cluster.status(1)?.last.index ?? .zero
        try cluster.run(for: .milliseconds(190))
        try cluster.accept(command(round), by: 1)
        try cluster.fire(.heartbeat, of: 1)
        for envelope in cluster.inFlight(.appendEntries) where envelope.receiver == 4 {
          guard case .appendEntries(let request) = envelope.message else { continue }
          try cluster.hand(.appendEntriesReply(request.reply(.matched(through: goal), in: 1)), from: 4, to: 1)
        }
        try cluster.expect(
          1, inForce: voters([1, 2, 3]),
          "Round \(round) took 190 ms, and the minimum election timeout is 150 ms. S4 lacks an entry")
      }
      try cluster.expectOutcome(.notCaughtUp([4]))
    }
  }

  @Test("A new server has to hold the leader's log, not only what is committed", .graded("Thesis §4.2.1"))
  func uncommitted() {
    lead(settings: oneEntry) { cluster in
      for number in 1...3 { try cluster.accept(command(number), by: 1) }
      try cluster.begin(.add(4), at: 1)
      try cluster.fire(.heartbeat, of: 1)
      for _ in 1...12 where !cluster.configuration(1).isJoint {
        try cluster.exchange(.appendEntries, from: 1, to: 4)
        let match = cluster.progress(of: 4, at: 1)?.matchIndex ?? .zero
        try require(
          match >= 4 || !cluster.configuration(1).isJoint, .changesComplete,
          """
          S1's log ends at 4 and is committed up to 1, and S4 holds the entries up to \(match). Expected: S4 has not \
          caught up. \(cluster.configuration(1)) is in force.
          """)
      }
      try cluster.expect(
        1, inForce: joint([1, 2, 3], [1, 2, 3, 4]), "S4 holds all that S1 held when the change began")
    }
  }

  @Test("A server that does not exist, or does not run, is not added", .graded("Thesis §4.2.1"), arguments: [1, 2])
  func absent(method: Int) {
    lab.examine(
      servers: 5, voters: [1, 2, 3], absent: [4], settings: method == 1 ? Settings() : oneAtATime
    ) { cluster in
      for id: ServerID in [4, 9] {
        let leader = try cluster.awaitReadiness()
        try cluster.begin(.add(id), at: leader)
        try cluster.run(for: .milliseconds(500))
        try cluster.commit(command("meanwhile"), by: [1, 2, 3], within: .milliseconds(300))
        try cluster.run(for: .seconds(2))
        try cluster.expectOutcome(.notCaughtUp([id]))
        try cluster.expectCluster([1, 2, 3])
      }
      if method == 1 {
        try cluster.begin(.replace(with: [1, 2, 3, 4, 5]), at: try cluster.awaitReadiness())
        try cluster.run(for: .seconds(3))
        try cluster.expectOutcome(.notCaughtUp([4]))
      }
      try cluster.start(4)
      try cluster.make(.add(4), of: [1, 2, 3, 4])
    }
  }

  /// The test plays S4, which holds the first entries, and refuses every other request as a conflict.
  @Test(
    "A new server that replies and makes no progress is given up", .graded("Thesis §4.2.1"),
    arguments: [0, 1] as [Index])
  func stuck(held: Index) {
    lead(absent: [4]) { cluster in
      for number in 1...3 { try cluster.accept(command(number), by: 1) }
      try cluster.begin(.add(4), at: 1)
      for heartbeat in 1...60 where cluster.simulation.world.outcomes.isEmpty {
        try cluster.fire(.heartbeat, of: 1)
        for envelope in cluster.inFlight(.appendEntries) where envelope.receiver == 4 {
          guard case .appendEntries(let request) = envelope.message else { continue }
          var outcome = AppendEntries.Reply.Outcome.conflict(at: request.previous, hint: .origin)
          if request.previous.index <= held { outcome = .matched(through: held) }
          guard outcome != .matched(through: 0) else { continue }
          try cluster.hand(.appendEntriesReply(request.reply(outcome, in: 1)), from: 4, to: 1)
        }
        cluster.dropAll()
        try require(
          heartbeat < 45, .changesComplete,
          """
          In 45 heartbeats S4 has never held more than \(count(held.place, "entry", "entries")), whatever else it \
          replied; the patience is 20. Expected: it is given up. It is not.
          """)
      }
      try cluster.expectOutcome(.notCaughtUp([4]))
    }
  }

  @Test(
    "While a new server receives a long log, the cluster goes on, also without one of its voters",
    .graded("Thesis §4.2.1"))
  func availability() {
    let settings = Settings(replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 20), window: 1))
    lab.examine(servers: 4, voters: [1, 2, 3], settings: settings, link: inOrder, covering: .committedConfiguration) {
      cluster in
      let leader = try cluster.awaitReadiness()
      for number in 1...2000 { try cluster.propose(command(number), to: leader) }
      try cluster.run(for: .seconds(1))
      let victim = ServerID(leader.number % 3 + 1)
      cluster.world { $0.network[leader, 4].latency = .milliseconds(20) ... .milliseconds(20) }
      try cluster.begin(.add(4), at: leader)
      try cluster.crash(victim)
      let others = ServerSet([1, 2, 3]).subtracting([victim])
      for number in 1...20 {
        try cluster.commit(command("meanwhile \(number)"), by: others, within: .milliseconds(200))
      }
      let isMade = try cluster.run(until: { $0.committedConfiguration == voters([1, 2, 3, 4]) }, within: .seconds(30))
      try require(
        isMade, .changesComplete, "S4 receives 2,000 entries. Expected: it is added within 30 seconds. It is not.")
      try require(
        cluster.log(4).count > 2000, .changesComplete,
        "S4 votes. Expected: it holds more than 2000 entries. It holds \(cluster.log(4).count).")
    }
  }

  @Test("A server that catches up neither starts elections nor counts", .graded("Thesis §4.2.1"))
  func learners() {
    lab.examine(servers: 5, voters: [1, 2, 3], seeds: 3, link: inOrder) { cluster in
      let leader = try cluster.awaitReadiness()
      // S5's replies are lost for a while, so S4 waits for it.
      cluster.world { $0.cut(from: [5], to: $0.servers) }
      try cluster.begin(.replace(with: [1, 2, 3, 4, 5]), at: leader)
      try cluster.run(for: .milliseconds(300))
      let others = ServerSet([1, 2, 3]).subtracting([leader])
      cluster.partition([leader, 4, 5], from: others)
      let before = cluster.commitIndex(leader)
      try cluster.propose(command("alone"), to: leader)
      try cluster.run(for: .milliseconds(400))
      try require(
        cluster.commitIndex(leader) == before, .leaderCompleteness,
        """
        \(leader) is cut off from \(others), and S4 and S5 do not vote yet. Expected: it commits nothing beyond \
        \(before). It commits up to \(cluster.commitIndex(leader)).
        """,
        advice: "Which servers count towards a majority? One that catches up is no voter yet.")
      try cluster.crash(leader)
      cluster.world { $0.heal() }
      try cluster.expectNoLeader(among: [4, 5], for: .seconds(2))
      try cluster.start(leader)
      try cluster.run(for: .seconds(1))
      try cluster.expectCluster([1, 2, 3])
    }
  }

  @Test("A server that is removed and added again is replicated to from the start", .graded("Thesis §4.2.1"))
  func addedAgain() {
    let onRequest = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16))
    lab.examine(servers: 3, settings: onRequest, link: inOrder, covering: .committedConfiguration) { cluster in
      try cluster.elect(1, with: [2])
      for number in 1...4 { try cluster.accept(command(number), by: 1) }
      _ = try cluster.converse(1, with: 2)
      try cluster.compact(1)
      // S3 lacks all of this, and is sent a snapshot, of which only the first chunk arrives.
      try cluster.fire(.heartbeat, of: 1)
      _ = try cluster.converse(1, with: 3)
      try cluster.deliver(.installSnapshot, from: 1, to: 3)
      try cluster.deliver(.installSnapshotReply, from: 3, to: 1)
      cluster.dropAll()
      try cluster.begin(.remove(3), at: 1)
      for _ in 1...5 { _ = try cluster.converse(1, with: 2) }
      try require(
        cluster.committedConfiguration == voters([1, 2]), .changesComplete,
        """
        S1 and S2 have exchanged all messages. Expected: {S1, S2} is committed. It is \
        \(cluster.committedConfiguration).
        """
      )
      try cluster.fire(.heartbeat, of: 1)
      try cluster.begin(.add(3), at: 1)
      cluster.dropAll()
      for _ in 1...5 { try cluster.fire(.heartbeat, of: 1) }
      for envelope in cluster.inFlight(.installSnapshot) {
        guard case .installSnapshot(let chunk) = envelope.message else { continue }
        try require(
          chunk.offset == 0, .snapshotSending,
          """
          S3 is added again, and S1 does not know what it holds. Expected: no chunk of a snapshot, or the first. S1 \
          sends "\(chunk)".
          """,
          advice: "What does the leader still know of a server that is added again? It may have lost its disk.")
      }
    }
  }

  @Test("A new server receives a snapshot if the log begins after it", .graded("§6, §7"))
  func snapshot() {
    lab.examine(
      servers: 5, voters: [1, 2, 3], seeds: 3, settings: compacting, covering: .committedConfiguration,
      .installedSnapshot
    ) { cluster in
      for number in 1...30 { try cluster.commit(command(number), by: [1, 2, 3]) }
      try cluster.make(.replace(with: [3, 4, 5]), of: [3, 4, 5])
      try cluster.run(for: .seconds(1))
      try cluster.expectCluster([3, 4, 5])
    }
  }

  @Test("A new server that receives a large snapshot is not given up", .graded("Thesis §4.2.1"))
  func largeSnapshot() {
    let settings = Settings(
      snapshots: SnapshotSettings(interval: nil, chunkSize: 16), membership: MembershipSettings(patience: 5))
    lab.examine(
      servers: 4, voters: [1, 2, 3], settings: settings, link: inOrder, covering: .installedSnapshot,
      .committedConfiguration
    ) { cluster in
      let leader = try cluster.awaitReadiness()
      cluster.world { $0.setSnapshotSize(800, of: leader) }
      for number in 1...3 { try cluster.commit(command(number), by: [1, 2, 3]) }
      try cluster.compact(leader)
      // Fifty chunks take two seconds, and the patience is a quarter of a second.
      cluster.world { $0.network[leader, 4].latency = .milliseconds(38) ... .milliseconds(38) }
      try cluster.begin(.add(4), at: leader)
      let isMade = try cluster.run(until: { $0.committedConfiguration == voters([1, 2, 3, 4]) }, within: .seconds(10))
      try require(
        isMade, .changesComplete,
        """
        S4 needs a snapshot of 50 chunks, which takes longer than the patience. Expected: it is added. It is not, and \
        the last outcome is "\(cluster.simulation.world.outcomes.last?.description ?? "none")".
        """,
        advice: "Is the snapshot sent, and do its bytes count as progress of the catch-up?")
    }
  }

  @Test("A new server that needs a snapshot is added although new commands never stop", .graded("Thesis §4.2.1, §7"))
  func underLoad() {
    let onRequest = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16))
    let link = Link(latency: .milliseconds(5) ... .milliseconds(5))
    lab.examine(servers: 4, voters: [1, 2, 3], settings: onRequest, link: link, covering: .installedSnapshot) {
      cluster in
      let leader = try cluster.awaitReadiness()
      cluster.world { $0.setSnapshotSize(16 * 64, of: leader) }
      for number in 1...700 {
        try cluster.propose(command(number), to: leader)
        if number % 30 == 0 { try cluster.compact(leader) }
        if number == 40 { try cluster.begin(.add(4), at: leader) }
        try cluster.run(for: .milliseconds(3))
        if cluster.committedConfiguration == voters([1, 2, 3, 4]) { return }
      }
      throw Violation(
        .changesComplete,
        """
        S4 needs a snapshot, which takes 640 ms. A command arrives every 3 ms, and \(leader) compacts its log every \
        90 ms. Expected: S4 is added within two seconds. It is not.
        """,
        advice: "What does S4 need after the snapshot, and does the log still hold it then?")
    }
  }
}
