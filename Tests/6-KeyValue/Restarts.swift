import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests of servers that crash and restart while clients keep making calls.
@Suite("Restarts")
struct Restarts {
  /// An event that the tests of expiry must cover. Only the reference solution must actually expire a session here,
  /// because the suite "Sessions" already grades the expiry policy.
  private let expiryCoverage: Coverage.Counter = lab.conventions == .all ? .expiredSession : .completedCall

  @Test("No data is lost when all servers crash", .graded("§8"), arguments: [1, 3])
  func all(servers: Int) {
    durableLab.alwaysRunning(seeds: 3).examine(
      servers: servers, seeds: 3, settings: compacting, covering: .completedCall, .crash, .restart, .compaction
    ) { cluster in
      cluster.addClients(3)
      cluster.setWorkload(randomWorkload(keys: 3))

      for _ in 1...3 {
        try cluster.run(for: .milliseconds(500))
        for id in cluster.running { try cluster.crash(id) }
        try cluster.run(for: .milliseconds(100))
        try cluster.startAll()
      }

      cluster.setWorkload(nil)
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }

  @Test("A duplicate request is not executed after a restart", .graded("thesis §6.3"))
  func duplicate() {
    checkDuplicates(settings: Settings()) { cluster, leader in
      for id in cluster.servers { try cluster.crash(id) }
      try cluster.startAll()
    }
  }

  @Test("A duplicate request is not executed after restarting from a snapshot", .graded("§7, thesis §6.3"))
  func duplicateAfterSnapshot() {
    checkDuplicates(settings: compacting) { cluster, leader in
      try cluster.compactAll()
      for id in cluster.servers { try cluster.crash(id) }
      try cluster.startAll()
    }
  }

  @Test("A duplicate request is not executed after a leader change", .graded("thesis §6.3"))
  func duplicateAtAnother() {
    checkDuplicates(settings: Settings()) { cluster, leader in
      cluster.isolate(leader)
      try cluster.awaitLeader(of: cluster.servers.subtracting([leader]))
      cluster.reconnect()
    }
  }

  @Test("A new server that was initialized from a snapshot detects duplicates", .graded("§7, thesis §6.3"))
  func duplicateAtNewServer() {
    checkDuplicates(settings: compacting, servers: 4) { cluster, leader in
      try cluster.compactAll()
      try cluster.replaceVoters(with: [leader, ServerID(leader.number % 3 + 1), 4])
      _ = try cluster.makeLeader(4)
    }
  }

  /// Sends the same requests before and after `disruption`, and checks that each is executed only once.
  private func checkDuplicates(
    settings: Settings, servers: Int = 3,
    after disruption: @escaping (inout CheckedCluster<Submitted<KeyValueServer>>, ServerID) throws -> Void
  ) {
    durableLab.examine(servers: servers, voters: [1, 2, 3], seeds: 3, settings: settings) { cluster in
      var leader = try cluster.awaitLeader(of: [1, 2, 3])
      let session = try cluster.openSession(at: leader)
      try cluster.expect(.result(.done), to: .append("a", [1]), number: 2, in: session, of: leader, .exactlyOnce)
      try cluster.expect(
        .result(.swapped(true)), to: .compareAndSwap("b", nil, [1]), number: 3, in: session, of: leader, .exactlyOnce)
      try cluster.run(for: .milliseconds(200))

      try disruption(&cluster, leader)
      leader = try cluster.awaitLeader(of: cluster.members)

      try cluster.send(.append("a", [1]), number: 2, in: session, to: leader)
      try cluster.expect(
        .result(.swapped(true)), to: .compareAndSwap("b", nil, [1]), number: 3, in: session, of: leader, .exactlyOnce)
      try cluster.expect(.result(.value([1])), to: .get("a"), number: 4, in: session, of: leader, .exactlyOnce)
    }
  }

  @Test("An oversized result is sent once and is not cached on any server", .graded("lesson 6"))
  func largeResults() {
    let limits = SessionLimits(resultSize: 8)
    let settings = Settings(snapshots: compacting.snapshots, service: ServiceSettings(sessions: limits))
    durableLab.examine(servers: 3, seeds: 2, settings: settings) { cluster in
      let leader = try cluster.awaitLeader()
      let session = try cluster.openSession(at: leader)
      // Including the byte that encodes its kind, this result is exactly at the size limit.
      let longestCached = bytes("0123456")
      try cluster.expect(.result(.done), to: .put("a", longestCached), number: 2, in: session, of: leader, .sessions)
      for _ in 1...2 {
        try cluster.expect(.result(.value(longestCached)), to: .get("a"), number: 3, in: session, of: leader, .sessions)
      }

      let oversized = longestCached + bytes("7")
      try cluster.expect(.result(.done), to: .put("a", oversized), number: 4, in: session, of: leader, .sessions)
      try cluster.expect(.result(.value(oversized)), to: .get("a"), number: 5, in: session, of: leader, .sessions)
      // A retry gets no result. `withholding:` is the true one, which it would be safe to return.
      try cluster.expect(
        .resultNotKept, to: .get("a"), number: 5, in: session, of: leader, withholding: .value(oversized), .sessions)

      // Another leader has not cached the result either.
      try cluster.run(for: .milliseconds(200))
      try cluster.compactAll()
      cluster.isolate(leader)
      let newLeader = try cluster.awaitLeader(of: cluster.servers.subtracting([leader]))
      cluster.reconnect()
      try cluster.expect(
        .resultNotKept, to: .get("a"), number: 5, in: session, of: newLeader, withholding: .value(oversized), .sessions)
      for _ in 1...2 {
        try cluster.expect(.result(.done), to: .put("a", []), number: 6, in: session, of: newLeader, .sessions)
      }
    }
  }

  @Test("Sessions expire by log time, regardless of the servers' clocks", .graded("thesis §6.3"))
  func clocks() {
    let settings = Settings(
      service: ServiceSettings(
        sessions: SessionLimits(lifetime: .milliseconds(300)), retry: .milliseconds(50) ... .milliseconds(60)))
    durableLab.examine(servers: 3, seeds: 2, settings: settings, covering: .completedCall, expiryCoverage) { cluster in
      cluster.world { $0.setClockRate(0.6, of: 1) }
      cluster.world { $0.setClockRate(1.7, of: 2) }
      cluster.addClients(3)
      // C1 is idle between its calls below, so its session expires.
      cluster.setWorkload { client, count, random in
        client == 1 ? nil : randomWorkload(keys: 2)(client, count, &random)
      }

      for _ in 1...3 {
        let call = cluster.call(.append("k0", bytes("1.\(cluster.calls.count) ")), by: 1)
        try cluster.run(for: .milliseconds(700))
        if let leader = cluster.leader { try cluster.restart(leader) }
        try cluster.run(for: .milliseconds(500))
        try cluster.awaitEnd(of: [call])
      }

      cluster.setWorkload(nil)
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }

  @Test("All servers evict the same sessions", .graded("thesis §6.3"))
  func manySessions() {
    let settings = Settings(
      snapshots: compacting.snapshots, service: ServiceSettings(sessions: SessionLimits(count: 3)))
    durableLab.examine(
      servers: 3, seeds: 5, settings: settings, covering: .completedCall, expiryCoverage, .restart
    ) { cluster in
      cluster.addClients(6)
      // A client whose session is evicted gets an unknown outcome. Limit the number of calls, because many unknown
      // outcomes make the linearizability check expensive.
      cluster.setWorkload { client, count, random in
        count < 12 ? randomWorkload(keys: 12)(client, count, &random) : nil
      }

      for number in 1...8 {
        try cluster.run(for: .milliseconds(400))
        try cluster.restart(ServerID(number % 3 + 1))
      }

      cluster.setWorkload(nil)
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }

  @Test("The log and the snapshots stay bounded as the service runs", .graded("§7"))
  func bounded() {
    // Limit how far a leader's log can grow while the leader is sending a snapshot.
    var settings = compacting
    settings.snapshots.maxLogSize = 3000
    durableLab.examine(servers: 3, seeds: 3, settings: settings, covering: .completedCall, .compaction) { cluster in
      cluster.addClients(4)
      cluster.setWorkload { client, count, random in
        StoreCommand.put("k\(random.below(4))", bytes("\(client.number).\(count)")).bytes
      }

      for _ in 1...6 {
        try cluster.run(for: .milliseconds(400))
        for id in cluster.running {
          guard let state = cluster.state(id) else { continue }
          let logSize = state.entries.reduce(0) { $0 + $1.size }
          try require(
            logSize <= 20_000, .convention(.compaction),
            """
            The snapshot interval is 1,500 bytes. Expected \(id)'s log to contain at most 20,000 bytes, but it \
            contains \(logSize).
            """,
            advice: "Check that the service passes `.takeSnapshot` on to the host, and check `stateMachineSnapshot`.")
          let snapshotSize = state.snapshot?.data.count ?? 0
          try require(
            snapshotSize <= 600, .convention(.compaction),
            """
            Expected a snapshot of four short values and four sessions to take at most 600 bytes, but \(id)'s takes \
            \(snapshotSize).
            """,
            advice: "Look for serialized state that grows with every call. A session needs to cache only one result.")
        }
      }

      cluster.setWorkload(nil)
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }

  @Test("A server with an unreadable snapshot refuses to start and reports why", .graded("§7"))
  func unreadable() {
    lab.inspect {
      let snapshot = Snapshot(
        SnapshotMetadata(last: LogPosition(term: 1, index: 4), configuration: Configuration(voters: [1])), data: [1, 2])
      let disk = DiskImage(savedState: PersistentState(term: 1, snapshot: snapshot))
      let result = Result { try StoreServer.boot(1, in: Configuration(voters: [1]), settings: Settings(), from: disk) }

      if case .failure(let error) = result {
        return try require(
          "\(error)".contains("1.4"), .convention(.serviceSnapshot),
          "Expected the error to mention the snapshot's position, 1.4, but it is: \(error).",
          advice: "Include the snapshot's last position in the `BootFailure` that `boot` throws.")
      }
      throw Violation(
        .safety(.serviceSnapshot),
        "Expected the server to refuse to start with a malformed two-byte snapshot, but it started.",
        advice: "`boot` must throw `BootFailure` if the snapshot on disk cannot be decoded.")
    }
  }

  @Test("A server catches up from a snapshot while clients keep making calls", .graded("§7"))
  func away() {
    durableLab.examine(
      servers: 3, seeds: 3, settings: compacting, covering: .completedCall, .installedSnapshot
    ) { cluster in
      cluster.addClients(5)
      cluster.setWorkload(randomWorkload(keys: 4))
      try cluster.run(for: .milliseconds(400))

      let leader = try cluster.awaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.crash(follower)
      try cluster.run(for: .milliseconds(400))
      try cluster.start(follower)
      try cluster.run(for: .milliseconds(300))
      try cluster.crash(leader)
      try cluster.run(for: .milliseconds(600))

      cluster.setWorkload(nil)
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }
}
