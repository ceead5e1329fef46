import Checkers
import LabSuite
import Persistence
import SafetyScenarios
import Simulator
import Snapshots
import Testing
import Vocabulary

/// Tests that snapshots survive crashes. Most tests use `durableLab`, whose servers save their state to disk. With
/// `manualSnapshots`, a server compacts its log only when the test asks.
@Suite("Restarts")
struct Restarts {
  typealias DurableCluster = CheckedCluster<Submitted<Durable<CompactingServer>>>

  /// Crashes and restarts all servers, and requires that each recovers its log and its snapshot.
  private func restartAll(_ cluster: inout DurableCluster, _ context: String) throws {
    for id in cluster.servers { try cluster.crash(id) }
    for id in cluster.servers {
      let log = cluster.log(id)
      try cluster.start(id)
      try require(
        cluster.log(id).starts(with: log), .safety(.durability),
        """
        \(id) restarted \(context). Expected it to recover its \(log.count) entries unchanged, but its log of \
        \(cluster.log(id).count) entries differs.
        """)
      try require(
        cluster.applied(id) >= cluster.base(id).index, .safety(.compaction),
        """
        \(id) restarted \(context). Expected its state machine to have reached the log's base, \(cluster.base(id)), \
        but it is at index \(cluster.applied(id)).
        """)
    }
  }

  @Test("A server that starts from a snapshot restores its state machine first", .graded("§7, Figure 13 (8)"))
  func start() { scenarios.startFromSnapshot() }

  @Test("Every restart recovers the latest snapshot and the entries after it", .graded("§7"), arguments: [1, 3])
  func generations(servers: Int) {
    // A design that does not support a single voter is excused here, because another test covers that case.
    durableLab.allowingSingleVoterStall.examine(
      servers: servers, seeds: 3, settings: manualSnapshots, covering: .restart, .compaction
    ) { cluster in
      for round in 1...3 {
        for number in 1...3 { try cluster.commit(command(10 * round + number)) }
        try cluster.compactAll()
        try restartAll(&cluster, "right after snapshot \(round)")
        for number in 4...5 { try cluster.commit(command(10 * round + number)) }
        try restartAll(&cluster, "two commands after snapshot \(round)")
        for id in cluster.servers {
          try require(
            cluster.base(id).index > .zero, .progress(.compaction),
            "Expected \(id) to recover its snapshot after a restart, but it has none.")
        }
      }
      try cluster.healAndExpectConvergence()
    }
  }

  @Test("A rewritten journal contains the term and the vote", .graded("Figure 2, §7"))
  func vote() {
    durableLab.examine(servers: 3, absent: [1, 2, 3], settings: manualSnapshots, covering: .restart) { cluster in
      try cluster.start(2)
      // The test acts as the leader, and sends S2 two committed entries from term 1. It then skips the period in which
      // S2 would ignore candidates (leader stickiness).
      try cluster.send(entries([1, 1]), committed: 2, to: 2)
      try cluster.endStickiness()
      let firstVote = try cluster.inject(cluster.voteRequest(term: 5, last: at(1, 2)), from: 1, to: 2)
      try cluster.expectVote(
        true, in: firstVote, "Expected S2 to vote for S1, the only candidate, but it \(firstVote.voteOutcome).")

      try cluster.compact(2)
      try cluster.restart(2)
      let context = "S2 voted for S1 in term 5, compacted its log, and restarted"
      try require(
        cluster.term(2) >= 5, .safety(.monotonicTerms),
        "\(context). Expected it to be in term 5, but it is in term \(cluster.term(2)).",
        advice: "Check that the rewritten journal includes the term and the vote.")
      try require(
        cluster.status(2)?.vote == 1, .safety(.oneVote),
        """
        \(context). Expected it to remember that vote, but it has \
        \(cluster.status(2)?.vote.map { "a vote for \($0)" } ?? "no vote").
        """,
        advice: "Check that the rewritten journal includes the term and the vote.")

      let secondVote = try cluster.inject(cluster.voteRequest(term: 5, last: at(1, 2)), from: 3, to: 2)
      try cluster.expectVote(
        false, in: secondVote, by: .oneVote,
        """
        S2 voted for S1 in term 5. Expected it to refuse S3's request in the same term, but it \
        \(secondVote.voteOutcome).
        """)
    }
  }

  /// Starts all servers, and has them commit commands and compact their logs while S3 is partitioned, so that S3 then
  /// needs a snapshot.
  private func runWorkload(on cluster: inout DurableCluster) throws {
    try cluster.startAll()
    try cluster.run(for: .milliseconds(350))
    for number in 1...2 {
      if let leader = cluster.leader { try cluster.propose(command(number), to: leader) }
      try cluster.run(for: .milliseconds(15))
    }
    if cluster.servers.count > 1 { cluster.isolate(3) }
    for number in 3...5 {
      if let leader = cluster.leader { try cluster.propose(command(number), to: leader) }
      try cluster.run(for: .milliseconds(30))
    }
    for id in cluster.running where id != 3 && cluster.isResponsive(id) { try cluster.compact(id) }
    cluster.reconnect()
    try cluster.run(for: .milliseconds(700))
  }

  @Test(
    "A crash after any effect on any server loses no state", .graded("Figure 2, §7"), arguments: [1, 3])
  func anywhere(servers: Int) {
    durableLab.allowingSingleVoterStall.examine(
      servers: servers, absent: ServerSet(first: servers), settings: manualSnapshots, covering: .crash, .restart,
      .compaction
    ) { cluster in
      for victim in cluster.servers {
        for effectCount in 0..<(servers == 1 ? 40 : 75) {
          var copy = cluster
          try copy.start(victim)
          copy.world { $0.crash(victim, afterEffects: effectCount) }
          try runWorkload(on: &copy)
          try copy.healAndExpectConvergence()
          // The harness checks `covering` on the original cluster, so pass it the copy's event counts.
          cluster.simulation.world.coverage = copy.coverage
        }
      }
    }
  }

  /// `seed` is not a random seed. It selects one of the four combinations of two disk faults: a crash tears the last
  /// write, and a crash loses any subset of the unsynced writes.
  @Test(
    "A crash at any point during compaction loses no state", .graded("Figure 2, §7"),
    arguments: [1, 2, 3, 4])
  func compaction(seed: Int) {
    durableLab.examine(servers: 3, settings: manualSnapshots, link: .fifo, covering: .crash, .restart) { cluster in
      for id in cluster.servers {
        var faults = MemoryDisk.Faults()
        faults.tearsWrites = seed % 2 == 0
        faults.forgetsAnyWrite = seed > 2
        cluster.world { $0.setDiskFaults(faults, of: id) }
      }
      for number in 1...4 { try cluster.commit(command(number)) }

      for effectCount in 0...7 {
        for id in cluster.servers {
          let log = cluster.log(id)
          let term = cluster.term(id)
          cluster.world { $0.crash(id, afterEffects: effectCount) }
          try cluster.compact(id)
          try cluster.crash(id)
          try cluster.start(id)
          try require(
            cluster.log(id) == log && cluster.term(id) >= term, .safety(.durability),
            """
            \(id) crashed after \(count(effectCount, "effect")) of a compaction. Expected it to restart with the same \
            \(log.count) entries in term \(term) or higher, but it has \(cluster.log(id).count) entries in term \
            \(cluster.term(id)).
            """)
        }
        try cluster.commit(command("after \(effectCount)"))
      }
      try cluster.healAndExpectConvergence()
    }
  }

  /// Starts S2 with an empty log, and returns a whole snapshot through 1.5 that S3 produced. The test acts as
  /// the leader, S1.
  private func snapshotForS2(_ cluster: inout DurableCluster) throws -> Message {
    try cluster.start(3)
    try cluster.send(entries([1, 1, 1, 1, 1]), committed: 5, to: 3)
    try cluster.compact(3)
    try cluster.start(2)
    // S3's snapshot, as a single chunk from term 1.
    return try cluster.chunks(of: 3, in: 1, size: .max)[0]
  }

  @Test(
    "A crash at any point during installation loses no acknowledged snapshot", .graded("Figure 2, §7")
  )
  func installation() {
    durableLab.examine(servers: 3, absent: [1, 2, 3], settings: manualSnapshots, covering: .crash, .restart) {
      cluster in
      let snapshot = try snapshotForS2(&cluster)
      // `raiseTerm` moves S2 to term 1 in advance, so the snapshot is all that it has to save.
      try cluster.raiseTerm(of: 2)

      for effectCount in 0...10 {
        var copy = cluster
        copy.world { $0.crash(2, afterEffects: effectCount) }
        let step = try copy.inject(snapshot, from: 1, to: 2)
        try copy.crash(2)
        try copy.start(2)
        try require(
          copy.base(2) == at(1, 5) || step.installSnapshotOutcome != .installed(through: 5), .safety(.durability),
          """
          S2 acknowledged a snapshot through 1.5 and crashed. Expected it to restart with base 1.5, but its base is \
          \(copy.base(2)).
          """)
        cluster.simulation.world.coverage = copy.coverage
      }
    }
  }

  @Test("After compaction, the journal is appended to rather than rewritten", .graded("Figure 2, §7"))
  func cost() {
    durableLab.examine(servers: 3, settings: manualSnapshots, link: .fifo, covering: .compaction) { cluster in
      for number in 1...5 { try cluster.commit(command(number)) }
      try cluster.compactAll()
      try cluster.run(for: .milliseconds(200))
      func totalWrites(in cluster: DurableCluster) -> Int {
        cluster.servers.reduce(0) { $0 + cluster.simulation.world.disk(of: $1).writes }
      }

      let initialWrites = totalWrites(in: cluster)
      try cluster.run(for: .seconds(1))
      let idleWrites = totalWrites(in: cluster) - initialWrites
      try require(
        idleWrites == 0, .convention(.cost),
        "Expected no writes while the cluster was idle after compaction, but got \(idleWrites).")

      try cluster.commit(command("one"))
      try cluster.run(for: .milliseconds(200))
      let commitWrites = totalWrites(in: cluster) - initialWrites
      try require(
        commitWrites == 3, .convention(commitWrites > 3 ? .cost : .persistBeforeReply),
        "Expected 3 writes when three servers store one entry, but got \(commitWrites).")
    }
  }
}
