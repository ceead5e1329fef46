import Checkers
import LabSuite
import SafetyScenarios
import Simulator
import Snapshots
import Testing
import Vocabulary

/// Tests that each server compacts its own log (§7).
///
/// A server asks its host for a snapshot after a number of bytes of committed entries, the snapshot interval. That is
/// 150 bytes in `frequentSnapshots`. With `manualSnapshots`, a server compacts its log only when the test asks.
@Suite("Compacting")
struct Compacting {
  @Test("The cluster keeps working through repeated compactions", .graded("§7"), arguments: [1, 2, 3, 5])
  func basic(servers: Int) {
    lab.examine(servers: servers, seeds: 3, settings: manualSnapshots, covering: .compaction) { cluster in
      for round in 1...3 {
        for number in 1...4 { try cluster.commit(command(10 * round + number)) }
        for id in cluster.servers {
          let originalLog = cluster.log(id)
          try cluster.compact(id)
          // `holding` lists the terms of the entries that remain after the base.
          try cluster.expect(
            id, base: cluster.status(id)?.last ?? .origin, holding: [],
            after: "\(id) applied its whole log and compacted it")
          try require(
            cluster.log(id) == originalLog, .safety(.compaction),
            "Expected \(id)'s snapshot and log to represent the same entries after compaction, but they changed.")
        }
      }
      try cluster.commit(command("on"))
      try cluster.awaitSameLogs(of: cluster.servers)
      try cluster.expectNoElection(for: .seconds(1))
    }
  }

  @Test("A snapshot that is outdated or beyond the commit index is refused", .graded("§7"))
  func refusals() {
    scenarios.outdatedCompactions()
    scenarios.uncommittedCompactions()
  }

  @Test(
    "Leaders and followers both request snapshots, so every log stays small", .graded("§7"), arguments: [1, 3])
  func policy(servers: Int) {
    // A design that does not support a single voter is excused here, because another test covers that case.
    lab.allowingSingleVoterStall.examine(
      servers: servers, seeds: 2, settings: frequentSnapshots, link: .fifo, covering: .snapshot, .compaction
    ) {
      cluster in
      for number in 1...150 {
        try cluster.commit(command(number))
        try cluster.run(for: .milliseconds(1))
        for id in cluster.servers {
          try require(
            cluster.logSize(id) <= 250, .convention(.compaction),
            """
            With a snapshot interval of 150 bytes, expected at most 250 bytes in \(id)'s log, but found \
            \(cluster.logSize(id)).
            """
          )
        }
      }
      for id in cluster.servers {
        try require(
          cluster.base(id).index > 100, .convention(.compaction),
          """
          With \(cluster.committed.count) committed entries, expected \(id)'s log to be compacted beyond index 100, \
          but its base is \(cluster.base(id)).
          """)
      }
      try cluster.expectNoElection(for: .seconds(1))
    }
  }

  /// `entry` and `snapshot` are the sizes of each entry and each snapshot, in bytes.
  @Test(
    "The snapshot threshold is the interval or the latest snapshot's size, whichever is larger", .graded("§7"),
    arguments: [20, 30], [0, 100, 400])
  func interval(entry: Int, snapshot: Int) {
    lab.examineAlone {
      let settings = Settings(snapshots: SnapshotSettings(interval: 160))
      // This leader has no host, so the test handles its snapshot requests.
      var leader = try StandaloneLeader(settings: settings)
      let entryOverhead = Entry(term: 1, .command([])).size
      let command = [UInt8](repeating: 7, count: entry - entryOverhead)

      var requestedIndexes: [Index] = []
      for _ in 1...100 {
        for case .takeSnapshot(let index) in try leader.commit(command) {
          requestedIndexes.append(index)
          _ = leader.server.compact(through: index, [UInt8](repeating: 7, count: snapshot))
        }
      }

      let gaps = zip(requestedIndexes, requestedIndexes.dropFirst()).map { $0.distance(to: $1) }
      let expectedGap = (max(160, snapshot) + entry - 1) / entry
      try require(
        !gaps.isEmpty && gaps.allSatisfy { $0 == expectedGap }, .convention(.compaction),
        """
        The snapshot interval is 160 bytes, each snapshot has \(snapshot) bytes, and each entry has \(entry) bytes. \
        Expected a snapshot request every \(expectedGap) entries, but the gaps between requests were \(gaps).
        """,
        advice: "Check which entries are counted, the threshold in bytes, and when the byte count is reset.")
    }
  }

  @Test("A snapshot is requested after the entries that it covers are applied", .graded("§7"))
  func request() {
    lab.enforcing(.compaction).examine(servers: 3, seeds: 8, settings: frequentSnapshots) {
      try $0.proposeUnderFaults()
    }

    lab.examineAlone {
      var leader = try StandaloneLeader(settings: frequentSnapshots)
      var applied = Index(1)
      for number in 1...40 {
        for effect in try leader.commit(command(number)) {
          switch effect {
          case .apply(_, let index): applied = index
          case .takeSnapshot(let index):
            try require(
              index == applied, .convention(.compaction),
              """
              Expected a snapshot request through the last applied index, \(applied), but got one through index \
              \(index).
              """
            )
            return
          default: break
          }
        }
      }
      throw Violation(
        .convention(.compaction),
        "Expected a snapshot request within 40 committed entries at an interval of 150 bytes, but got none.")
    }
  }

  @Test("Entries recovered at startup count toward the next snapshot", .graded("§7"))
  func restart() {
    lab.examineAlone {
      let savedState = PersistentState(term: 1, entries: entries([Term](repeating: 1, count: 8)))
      var server = try lab.start(
        2, in: Configuration(voters: [1, 2, 3]), settings: frequentSnapshots, from: DiskImage(savedState: savedState)
      ).server

      let heartbeat = AppendEntries(term: 1, previous: at(1, 8), commitIndex: 8)
      let effects = server.receive(.appendEntries(heartbeat), from: 1)

      var requestedIndexes: [Index] = []
      for case .takeSnapshot(let index) in effects { requestedIndexes.append(index) }
      try require(
        effects.contains(.takeSnapshot(through: 8)), .convention(.compaction),
        """
        A server restarted with 8 entries of 20 bytes each and learned that they are committed. With an interval of \
        150 bytes, expected a snapshot request through index 8, but got \
        \(requestedIndexes.isEmpty ? "none" : "requests only at indexes \(requestedIndexes)").
        """,
        advice: "Check which entries are counted, the threshold in bytes, and when the byte count is reset.")
    }
  }

  @Test("A server without a snapshot interval never requests a snapshot", .graded("§7"))
  func never() {
    lab.examine(servers: 3, settings: manualSnapshots) { cluster in
      for number in 1...30 { try cluster.commit(command(number)) }
      let snapshotCount = cluster.coverage[.snapshot]
      try require(
        snapshotCount == 0, .convention(.compaction),
        "Expected no snapshots because the interval is nil, but the servers took \(snapshotCount).",
        advice: "Never request a snapshot if `settings.snapshots.interval` is nil.")
    }
  }

  @Test("A server requests another snapshot if the host never delivers one", .graded("§7"))
  func again() {
    lab.examineAlone {
      var leader = try StandaloneLeader(settings: frequentSnapshots)
      var requestedIndexes: [Index] = []
      for number in 1...60 {
        for case .takeSnapshot(let index) in try leader.commit(command(number)) { requestedIndexes.append(index) }
      }
      try require(
        requestedIndexes.count >= 5, .convention(.compaction),
        """
        The leader committed 60 commands with a snapshot interval of 150 bytes, and the host \
        ignored its snapshot requests. Expected at least five requests, but got requests only at \
        indexes \(requestedIndexes).
        """,
        advice: "Check which entries are counted, the threshold in bytes, and when the byte count is reset.")
    }
  }

  @Test("Entries stay in the log until a slow state machine has applied them", .graded("§7"), arguments: [1, 3])
  func waiting(servers: Int) {
    lab.allowingSingleVoterStall.examine(
      servers: servers, seeds: 3, settings: frequentSnapshots, covering: .compaction, .restart
    ) {
      cluster in
      for id in cluster.servers {
        cluster.world { $0.setApplyTime(.milliseconds(20) ... .milliseconds(60), of: id) }
      }

      for number in 1...40 {
        let leader = try cluster.awaitLeader()
        try cluster.propose(command(number), to: leader)
        try cluster.run(for: .milliseconds(10))
        for id in cluster.servers where cluster.applied(id) > .zero {
          try require(
            cluster.base(id).index <= cluster.applied(id), .convention(.compaction),
            """
            Expected \(id)'s log to be compacted at most through its last applied index, \(cluster.applied(id)), but \
            its base is \(cluster.base(id)).
            """)
        }
      }

      for id in cluster.servers { try cluster.restart(id) }
      try cluster.healAndExpectConvergence()
      try cluster.awaitApplied(try cluster.commit(command("last")))
    }
  }

  @Test(
    "AppendEntries succeeds and removes nothing whether it starts before, at or after the base", .graded("§7; braft"))
  func late() { scenarios.entriesBeforeBase() }

  @Test(
    "AppendEntries that ends before the base commits nothing after the base", .graded("Figure 2, AppendEntries (5); §7")
  )
  func lateCommit() { scenarios.commitBeforeBase() }

  @Test("AppendEntries that spans the base stores the entries after the base", .graded("§7"))
  func over() { scenarios.entriesAcrossBase() }

  @Test("A voter with a fully compacted log compares the candidate's log with its own base", .graded("§5.4.1, §7"))
  func votes() { scenarios.voteAfterCompaction() }
}
