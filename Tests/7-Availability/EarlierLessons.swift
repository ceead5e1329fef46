import Availability
import Checkers
import LabSuite
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Tests that this lesson's server still meets the requirements of earlier lessons.
@Suite("Earlier lessons")
struct EarlierLessons {
  @Test("The first leader appends its configuration, and only eligible servers start elections", .graded("§6"))
  func beginning() {
    lab.examine(servers: 3, voters: [1]) { cluster in
      try expectSoleVoterCommitsConfiguration(in: cluster)
      try expectElectionsBeforeRemovalIsCommitted()
      try expectLearnerStartsNoElection()
    }

    lab.examine(servers: 3) { cluster in
      try cluster.crash(cluster.awaitReadyLeader())
      _ = try cluster.run(until: { $0.leader != nil }, within: .seconds(5))
      let leader = try cluster.leader ?? cluster.awaitLeader()
      try require(
        cluster.status(leader)?.last.term == cluster.term(leader), .convention(.replication),
        "Expected \(leader) to append a no-op when it was elected, but its log has no entry from its term.",
        advice: "In lesson 8, a leader cannot serve reads until it has committed an entry from its own term.")
    }
  }

  private func expectSoleVoterCommitsConfiguration(in cluster: Cluster) throws {
    let firstEntry = cluster.committed.first?.content
    try require(
      cluster.leads(1) && firstEntry == .configuration(voters([1])), .convention(.latestConfiguration),
      """
      S1 was started as the only voter. Expected it to become leader immediately and commit its configuration as the \
      first entry, but \(cluster.summary(of: [1])) and has committed \(firstEntry.map { "\($0)" } ?? "nothing").
      """,
      advice: "The first leader appends its configuration instead of a no-op. A sole voter commits without waiting.")
  }

  /// Checks that a server whose removal is uncommitted still refuses stale requests and starts elections.
  private func expectElectionsBeforeRemovalIsCommitted() throws {
    let log = [Entry(term: 1, .configuration(voters([2, 3]))), Entry(term: 1, .configuration(voters([1, 2])))]
    let disk = DiskImage(savedState: PersistentState(term: 1, entries: log))
    var server = try lab.start(3, in: .none, from: disk).server
    let heartbeat = AppendEntries(term: 1, previous: at(1, 2), commitIndex: .zero)
    _ = server.receive(.appendEntries(heartbeat), from: 2)

    let staleHeartbeat = AppendEntries(term: 0, previous: .origin, commitIndex: .zero)
    let refusal = Effect.send(.appendEntriesReply(staleHeartbeat.reply(.refused, in: 1)), to: 1)
    try require(
      server.receive(.appendEntries(staleHeartbeat), from: 1).contains(refusal), .convention(.staleTerm),
      "Expected S3 to answer a heartbeat from an earlier term with a refusal in term 1, but it sent no such reply.")

    // A copy of the server receives TimeoutNow, and the original's election timer expires.
    var transferTarget = server
    for case .send(.preVote, _) in transferTarget.receive(.timeoutNow(TimeoutNow(term: 1)), from: 2) {
      throw Violation(
        .convention(.leadershipTransfer), "Expected S3 to start an election on TimeoutNow, but it sent a PreVote.")
    }
    let sendsOnTimeout = server.timerFired(.election).contains { if case .send = $0 { true } else { false } }
    try require(
      sendsOnTimeout && transferTarget.status.term > 1,
      .convention(.candidacy),
      """
      S3's log contains the uncommitted configurations {S2, S3} and {S1, S2}. Its removal is not committed, so it \
      may be the only server that can win. Expected it to react to both an election timeout and S2's TimeoutNow, but \
      it ignored \(sendsOnTimeout ? "the TimeoutNow" : "the timeout").
      """)
  }

  private func expectLearnerStartsNoElection() throws {
    let log = [voters([1, 2, 3]), voters([1, 2, 3], learners: [4])].map { Entry(term: 1, .configuration($0)) }
    let disk = DiskImage(savedState: PersistentState(term: 1, entries: log))
    var learner = try lab.start(4, in: .none, from: disk).server

    let sendsOnTimeout = learner.timerFired(.election).contains { if case .send = $0 { true } else { false } }
    try require(
      !sendsOnTimeout, .convention(.learners),
      """
      S4 is a learner in the latest configuration in its log, which is uncommitted. Expected it to send nothing when \
      its election timer expired, but it sent a message.
      """,
      advice: "Start a PreVote round only if the server is allowed to start an election.")
  }

  @Test("The conventions of the earlier labs still hold", .graded("§5.1, §5.3"))
  func conventions() {
    let rules = [.followerProgress, .compaction] + Property.electionRules + Property.replicationRules
    // `compacting` makes servers take a snapshot every few entries. `replay` drives the cluster, and also delivers
    // delayed and duplicate copies of its messages.
    Scenarios(lab).earlierConventions(rules, settings: compacting) { replay, cluster in
      try replay.sendSnapshot(in: &cluster)
      try replay.removeAndAdd(in: &cluster)
      // The first transfer is aborted, because the replay delays its TimeoutNow. The second succeeds.
      try cluster.transferLeadership(to: 2, at: 1)
      try replay.run(&cluster, for: electionTimeout + .milliseconds(10))
      try cluster.transferLeadership(to: 3, at: 1)
      try cluster.deliverAll(.timeoutNow)
      try replay.run(&cluster, for: .milliseconds(10))
    }
    Scenarios(lab).candidateReceivesSnapshot()
  }

  @Test("A connected majority keeps committing, under steady load and after lost replies", .graded("§5.3, §7"))
  func progress() {
    let scenarios = Scenarios(lab)
    scenarios.steadyLoad()
    scenarios.compactionWithLostReplies()
    scenarios.lateConflictAfterCompaction()
  }

  @Test("A leader that steps down during a change reports the outcome as undecided", .graded("§6"))
  func undecided() {
    lab.examine(servers: 3) { cluster in
      let leader = try cluster.awaitReadyLeader()
      try cluster.run(for: .milliseconds(100))
      cluster.isolate(leader)
      try cluster.change(.remove(ServerID(leader.number % 3 + 1)), at: leader)
      let hasSteppedDown = try cluster.run(until: { !$0.leads(leader) }, within: .seconds(3))
      guard try cluster.reached(hasSteppedDown, "\(leader) to step down") else { return }

      // What the leader reported to the administrator who requested the change.
      let outcome = cluster.simulation.world.outcomes.last
      let isDone = if case .done = outcome { true } else { false }
      try require(
        outcome == .undecided, isDone ? .safety(.changesComplete) : .convention(.changesComplete),
        """
        \(leader) lost its quorum while removing a server. Expected it to report the change as undecided, because the \
        next leader may still finish it, but it reported: \(outcome.map { "\($0)" } ?? "nothing").
        """)
    }
  }

  @Test("The leader compacts its log, but not while a follower is receiving a snapshot", .graded("§7"))
  func compaction() {
    let settings = Settings(snapshots: SnapshotSettings(interval: 200, chunkSize: 8))
    lab.examine(servers: 3, settings: settings, covering: .crash, .compaction) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let follower = ServerID(leader.number % 3 + 1)
      let otherFollower = ServerID((leader.number + 1) % 3 + 1)
      try cluster.crash(follower)
      for number in 1...30 { try cluster.commit(command(number), by: [leader, otherFollower]) }
      try cluster.run(for: .milliseconds(100))

      // Deliver a delayed request for entries that have since been compacted.
      let delayedRequest = AppendEntries(
        term: cluster.term(leader), previous: .origin, entries: Array(cluster.committed.prefix(3)), commitIndex: 1)
      try cluster.inject(.appendEntries(delayedRequest), from: leader, to: otherFollower)

      try cluster.restart(follower)
      let hasReplied = try cluster.run(
        until: { cluster in !cluster.inFlight(.installSnapshotReply).isEmpty }, within: .seconds(2))
      try require(
        hasReplied, .progress(.snapshotSending),
        """
        \(follower) restarted and needs entries that \(leader) has compacted. Expected it to receive a snapshot chunk \
        and reply within two seconds, but it sent no InstallSnapshot reply.
        """)

      try cluster.run(for: .milliseconds(10))
      try cluster.commit(command("more"), by: [leader, otherFollower])
      let base = cluster.status(leader)?.base
      try cluster.compact(leader)
      try require(
        cluster.status(leader)?.base == base,
        .convention(.compaction),
        """
        \(leader) had just sent \(follower) a snapshot when its state machine produced a newer one. Expected \(leader) \
        to postpone compaction, because \(follower) will need the entries after the first snapshot, but it compacted \
        its log.
        """,
        advice: "Postpone compaction while a follower is receiving a snapshot.")

      try expectSnapshotRequest(settings)
    }
  }

  /// Checks that a follower requests a snapshot once enough of its log is committed.
  private func expectSnapshotRequest(_ settings: Settings) throws {
    let entries = [Entry](repeating: Entry(term: 1, .command(command("12345678"))), count: 10)
    let disk = DiskImage(savedState: PersistentState(term: 1, entries: entries))
    var server = try lab.start(1, in: voters([1, 2, 3]), settings: settings, from: disk).server
    let heartbeat = AppendEntries(term: 1, previous: at(1, 10), commitIndex: 8)
    let requestsSnapshot = server.receive(.appendEntries(heartbeat), from: 2).contains(.takeSnapshot(through: 8))
    try require(
      requestsSnapshot, .convention(.compaction),
      """
      S1 has committed 8 of its 10 entries of 25 bytes each, and the snapshot interval is 200 bytes. Expected it to \
      request a snapshot through index 8, but it did not.
      """)
  }
}
