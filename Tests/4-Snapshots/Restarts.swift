import Checkers
import LabSuite
import Persistence
import Simulator
import Snapshots
import Testing
import Vocabulary

/// Behaviour tests: snapshots across crashes. The servers write their persistent state to their disks.
@Suite("Restarts")
struct Restarts {
  typealias DurableCluster = CheckedCluster<Submitted<Durable<CompactingServer>>>

  /// All servers crash and start again, with the logs and the state machines that they had.
  private func restartAll(_ cluster: inout DurableCluster, _ story: String) throws {
    for id in cluster.servers { try cluster.crash(id) }
    for id in cluster.servers {
      let log = cluster.log(id)
      try cluster.start(id)
      try require(
        cluster.log(id).starts(with: log), .durability,
        "\(story), \(id) restarts. Expected: its \(log.count) entries are there. There are \(cluster.log(id).count).")
      try require(
        cluster.applied(id) >= cluster.base(id).index, .compaction,
        """
        \(story), \(id) restarts with a log that begins after \(cluster.base(id)). Expected: its state machine is \
        there, or further. It is at \(cluster.applied(id)).
        """)
    }
  }

  @Test("A server that starts from a snapshot restores its state machine first", .graded("§7, Figure 13 (8)"))
  func start() {
    lab.examine(servers: 1, absent: [1]) { _ in
      for voters: ServerSet in [[1], [1, 2, 3]] {
        let configuration = Configuration(voters: voters)
        let kept = Snapshot(SnapshotMetadata(last: at(1, 5), configuration: configuration), data: [1, 2, 3])
        let disk = DiskImage(kept: PersistentState(term: 1, snapshot: kept, entries: entries([1, 1], after: 5)))
        var (server, effects) = try lab.start(1, in: configuration, settings: onRequest, from: disk)
        try require(
          effects.first == .restore(kept) && server.base == at(1, 5), .compaction,
          """
          One of \(count(voters.count, "voter")) starts with a snapshot through 1.5 and two entries after it. \
          Expected: its first effect restores the state machine, and its log begins after 1.5. The first effect is \
          \(effects.first.map { "\($0)" } ?? "missing"), and the log begins after \(server.base).
          """)
        // The only voter leads at once, and appends a no-op.
        let last: Index = voters == [1] ? 8 : 7
        try require(
          server.status.last.index == last, .replication,
          """
          One of \(count(voters.count, "voter")) starts with a log that ends at 1.7. Expected: it ends at index \
          \(last) now. It ends at \(server.status.last).
          """)
        _ = server.receive(.requestVoteReply(RequestVote.Reply(term: 9, granted: false)), from: 2)
        _ = server.timerFired(.election)
        let isCommitted = server.status.commitIndex == server.status.last.index
        try require(
          isCommitted == (voters == [1]), isCommitted ? .leaderCompleteness : .replication,
          """
          One of \(count(voters.count, "voter")) is in term 9, and its election timer runs out. Expected: it \
          \(voters == [1] ? "leads at once, and commits its log" : "commits nothing"). It is \(server.status.role), \
          and has committed up to \(server.status.commitIndex) of \(server.status.last).
          """)
        let (_, others) = try lab.start(1, in: configuration, settings: onRequest)
        let isRestored = others.contains { if case .restore = $0 { true } else { false } }
        try require(!isRestored, .compaction, "A server starts without a snapshot. Expected: none is restored. One is.")
      }
    }
  }

  @Test("A restart finds the snapshot and the entries after it, again and again", .graded("§7"), arguments: [1, 3])
  func generations(servers: Int) {
    durableLab.examine(servers: servers, seeds: 3, settings: onRequest, covering: .restart, .compaction) { cluster in
      for round in 1...3 {
        for number in 1...3 { try cluster.commit(command(10 * round + number)) }
        try cluster.compactAll()
        try restartAll(&cluster, "With snapshot \(round) and no entry")
        for number in 4...5 { try cluster.commit(command(10 * round + number)) }
        try restartAll(&cluster, "With snapshot \(round) and two entries")
        for id in cluster.servers {
          try require(
            cluster.base(id).index > .zero, .compaction,
            "\(id) had a snapshot and restarts. Expected: it has one. It has none.")
        }
      }
      try cluster.recover()
    }
  }

  @Test("A rewritten journal holds the term and the vote", .graded("Figure 2, §7"))
  func vote() {
    durableLab.examine(servers: 3, absent: [1, 2, 3], settings: onRequest, covering: .restart) { cluster in
      try cluster.start(2)
      try cluster.hand(cluster.append(entries([1, 1]), after: .origin, of: 1, committed: 2), from: 1, to: 2)
      try cluster.hand(cluster.request(of: 5, last: at(1, 2)), from: 1, to: 2)
      try cluster.compact(2)
      try cluster.restart(2)
      let story = "S2 voted for S1 in term 5, compacted its log, and restarts"
      try require(
        cluster.term(2) == 5, .monotonicTerms,
        "\(story). Expected: term 5. It is in term \(cluster.term(2)).",
        advice: "Which records does the rewritten journal hold?")
      try require(
        cluster.status(2)?.vote == 1, .oneVote,
        """
        \(story). Expected: the vote for S1. It has \
        \(cluster.status(2)?.vote.map { "a vote for \($0)" } ?? "no vote").
        """,
        advice: "Which records does the rewritten journal hold?")
      let step = try cluster.hand(cluster.request(of: 5, last: at(1, 2)), from: 3, to: 2)
      try require(
        step.vote?.granted == false, .oneVote,
        "S2 voted for S1 in term 5, and S3 requests its vote in that term. Expected: it is refused. It is not.")
    }
  }

  /// Commands, a compaction, more commands, and a server that needs the snapshot.
  private func live(_ cluster: inout DurableCluster) throws {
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
    for id in cluster.running where id != 3 { _ = try? cluster.compact(id) }
    cluster.reconnect()
    try cluster.run(for: .milliseconds(700))
  }

  @Test(
    "A crash between any two effects of any server loses nothing", .graded("Figure 2, §7"), arguments: [1, 3])
  func anywhere(servers: Int) {
    durableLab.examine(
      servers: servers, absent: ServerSet(first: servers), settings: onRequest, covering: .crash, .restart, .compaction
    ) { cluster in
      for victim in cluster.servers {
        for effects in 0..<(servers == 1 ? 40 : 75) {
          var copy = cluster
          try copy.start(victim)
          copy.world { $0.crash(victim, afterEffects: effects) }
          try live(&copy)
          try copy.recover()
          cluster.simulation.world.coverage = copy.coverage
        }
      }
    }
  }

  @Test(
    "A crash between any two effects of a compaction loses nothing", .graded("Figure 2, §7"),
    arguments: [1, 2, 3, 4])
  func compaction(seed: Int) {
    durableLab.examine(servers: 3, settings: onRequest, link: inOrder, covering: .crash, .restart) { cluster in
      for id in cluster.servers {
        var faults = MemoryDisk.Faults()
        faults.tearsWrites = seed % 2 == 0
        faults.forgetsAnyWrite = seed > 2
        cluster.world { $0.setDiskFaults(faults, of: id) }
      }
      for number in 1...4 { try cluster.commit(command(number)) }
      for effects in 0...7 {
        for id in cluster.servers {
          let (log, term) = (cluster.log(id), cluster.term(id))
          cluster.world { $0.crash(id, afterEffects: effects) }
          try cluster.compact(id)
          try cluster.crash(id)
          try cluster.start(id)
          try require(
            cluster.log(id) == log && cluster.term(id) >= term, .durability,
            """
            \(id) had \(log.count) entries in term \(term), and crashed after \(count(effects, "effect")) of a \
            compaction. Expected: they are there, and the term is not older. It restarts with \
            \(cluster.log(id).count) in term \(cluster.term(id)).
            """)
        }
        try cluster.commit(command("after \(effects)"))
      }
      try cluster.recover()
    }
  }

  /// Starts S3, which takes a snapshot through 1.5, and S2 with an empty log. The test plays the leader, S1.
  private func chunksForS2(_ cluster: inout DurableCluster) throws -> [Message] {
    try cluster.start(3)
    let all = cluster.append(entries([1, 1, 1, 1, 1]), after: .origin, of: 1, committed: 5)
    try cluster.hand(all, from: 1, to: 3)
    try cluster.compact(3)
    try cluster.start(2)
    return try cluster.chunks(of: 3, in: 1)
  }

  @Test(
    "A crash between any two effects of an installation loses nothing that was acknowledged", .graded("Figure 2, §7")
  )
  func installation() {
    durableLab.examine(servers: 3, absent: [1, 2, 3], settings: onRequest, covering: .crash, .restart) { cluster in
      let chunks = try chunksForS2(&cluster)
      for effects in 0...10 {
        var copy = cluster
        for chunk in chunks.dropLast() { try copy.hand(chunk, from: 1, to: 2) }
        copy.world { $0.crash(2, afterEffects: effects) }
        let step = try copy.hand(chunks[chunks.count - 1], from: 1, to: 2)
        try copy.crash(2)
        try copy.start(2)
        try require(
          copy.base(2) == at(1, 5) || step.installation == nil, .durability,
          """
          S2 replied that it installed a snapshot through 1.5, and crashed. Expected: it restarts with a log that \
          begins after 1.5. It begins after \(copy.base(2)).
          """)
        cluster.simulation.world.coverage = copy.coverage
      }
    }
  }

  @Test("After a compaction only new records are written", .graded("Figure 2, §7"))
  func cost() {
    durableLab.examine(servers: 3, settings: onRequest, link: inOrder, covering: .compaction) { cluster in
      for number in 1...5 { try cluster.commit(command(number)) }
      try cluster.compactAll()
      try cluster.run(for: .milliseconds(200))
      func writes(_ cluster: DurableCluster) -> Int {
        cluster.servers.reduce(0) { $0 + cluster.simulation.world.disk(of: $1).writes }
      }
      let before = writes(cluster)
      try cluster.run(for: .seconds(1))
      try require(
        writes(cluster) == before, .cost,
        "Nothing has changed since the compaction. Expected: no write. Got: \(writes(cluster) - before).")
      try cluster.commit(command("one"))
      try cluster.run(for: .milliseconds(200))
      try require(
        writes(cluster) == before + 3, writes(cluster) > before + 3 ? .cost : .persistBeforeReply,
        "One entry is stored by three servers. Expected: 3 writes. Got: \(writes(cluster) - before).")
    }
  }
}
