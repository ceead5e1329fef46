import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: what earlier lessons ask for holds for this lesson's server, too.
@Suite("Earlier lessons")
struct EarlierLessons {
  @Test("The first leader begins with the configuration, and one that is alone leads at once", .graded("§6"))
  func beginning() {
    lab.examine(servers: 3, voters: [1]) { cluster in
      let first = cluster.committed.first?.content
      try require(
        cluster.leads(1) && first == .configuration(voters([1])), .latestConfiguration,
        """
        S1 is alone, and starts. Expected: it leads at once, and commits its configuration, which servers that are \
        added later do not know. Now \(cluster.summary(of: [1])), and has committed \
        \(first.map { "\($0)" } ?? "nothing").
        """,
        advice: "What does the first leader of a cluster append, and when does a single voter lead and commit?")
      let log = [Entry(term: 1, .configuration(voters([2, 3]))), Entry(term: 1, .configuration(voters([1, 2])))]
      let disk = DiskImage(kept: PersistentState(term: 1, entries: log))
      var server = try lab.start(3, in: .none, from: disk).server
      let heartbeat = AppendEntries(term: 1, previous: at(1, 2), commitIndex: .zero)
      _ = server.receive(.appendEntries(heartbeat), from: 2)
      var asked = server
      for case .send(.preVote, _) in asked.receive(.timeoutNow(TimeoutNow(term: 1)), from: 2) {
        throw Violation(.leadershipTransfer, "S3 receives a TimeoutNow. Expected: an election at once. Got: a PreVote.")
      }
      let asks = server.timerFired(.election).contains { if case .send = $0 { true } else { false } }
      try require(
        asks && asked.status.term > 1, .candidacy,
        """
        S3's log holds {S2, S3} and then {S1, S2}, and nothing is committed. Its election timer runs out, or S2 asks \
        it to start an election. Expected: it does so, because no other server's log may be complete. It ignores \
        \(asks ? "the TimeoutNow" : "the timeout").
        """)
      let joining = [voters([1, 2, 3]), voters([1, 2, 3], learners: [4])].map { Entry(term: 1, .configuration($0)) }
      var learner = try lab.start(4, in: .none, from: DiskImage(kept: PersistentState(term: 1, entries: joining)))
        .server
      let sends = learner.timerFired(.election).contains { if case .send = $0 { true } else { false } }
      try require(
        !sends, .learners,
        """
        S4's log makes it a learner, and nothing is committed. Its election timer runs out. Expected: it sends \
        nothing. It sends a message.
        """,
        advice: "Which servers may ask for votes when their election timer runs out?")
    }
  }

  @Test("A change that its leader could not finish is reported as undecided", .graded("§6"))
  func undecided() {
    lab.examine(servers: 3, covering: .quorumLoss) { cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.run(for: .milliseconds(100))
      cluster.isolate(leader)
      try cluster.change(.remove(ServerID(leader.number % 3 + 1)), at: leader)
      try cluster.run(for: electionTimeout * 3)
      let outcome = cluster.simulation.world.outcomes.last
      try require(
        outcome == .undecided, .changesComplete,
        """
        \(leader) began to remove a server, and stepped down without a quorum. Expected: it reports that the change is \
        undecided, because the next leader may finish it. It reports \(outcome.map { "\($0)" } ?? "nothing").
        """)
    }
  }

  @Test("The log is compacted, but not while a follower receives a snapshot", .graded("§7"))
  func compaction() {
    let settings = Settings(snapshots: SnapshotSettings(interval: 200, chunkSize: 8))
    lab.examine(servers: 3, settings: settings, covering: .crash, .compaction) { cluster in
      let leader = try cluster.awaitReadiness()
      let (follower, other) = (ServerID(leader.number % 3 + 1), ServerID((leader.number + 1) % 3 + 1))
      try cluster.crash(follower)
      for number in 1...30 { try cluster.commit(command(number), by: [leader, other]) }
      try cluster.run(for: .milliseconds(100))
      // A request that was sent before all this.
      let early = AppendEntries(
        term: cluster.term(leader), previous: .origin, entries: Array(cluster.committed.prefix(3)), commitIndex: 1)
      try cluster.hand(.appendEntries(early), from: leader, to: other)
      try cluster.restart(follower)
      let isSent = try cluster.run(
        until: { cluster in !cluster.inFlight(.installSnapshotReply).isEmpty }, within: .seconds(2))
      try require(
        isSent, .snapshotSending,
        "\(follower) restarts, and its next entry is in \(leader)'s snapshot. Expected: it receives that. It does not.")
      try cluster.run(for: .milliseconds(10))
      try cluster.commit(command("more"), by: [leader, other])
      let base = cluster.status(leader)?.base
      try cluster.compact(leader)
      try require(
        cluster.status(leader)?.base == base, .compaction,
        """
        \(follower) is receiving a snapshot from \(leader), whose state machine returns a newer one. Expected: the log \
        stays as it is, so that \(follower) can go on with it. Its beginning moves.
        """,
        advice: "Does the leader postpone a compaction while it sends a snapshot?")
      try expectSnapshotRequest(settings)
    }
  }

  /// A follower requests a snapshot when enough of its log is committed.
  private func expectSnapshotRequest(_ settings: Settings) throws {
    let entries = [Entry](repeating: Entry(term: 1, .command(command("12345678"))), count: 10)
    let disk = DiskImage(kept: PersistentState(term: 1, entries: entries))
    var server = try lab.start(1, in: voters([1, 2, 3]), settings: settings, from: disk).server
    let heartbeat = AppendEntries(term: 1, previous: at(1, 10), commitIndex: 8)
    let isDue = server.receive(.appendEntries(heartbeat), from: 2).contains(.takeSnapshot(through: 8))
    try require(
      isDue, .compaction,
      """
      S1's log has 10 entries of 25 bytes, and 8 are committed; the interval is 200 bytes. Expected: S1 requests a \
      snapshot through 8. It does not.
      """)
  }
}
