import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Servers that crash and restart while clients go on.
@Suite("Restarts")
struct Restarts {
  @Test("All servers crash, and nothing is lost", .graded("§8"), arguments: [1, 3])
  func all(servers: Int) {
    durableLab.examine(
      servers: servers, seeds: 3, settings: compacting, covering: .completedCall, .crash, .restart, .compaction
    ) { cluster in
      cluster.addClients(3)
      cluster.setPlan(anything(keys: 3))
      for _ in 1...3 {
        try cluster.run(for: .milliseconds(500))
        for id in cluster.running { try cluster.crash(id) }
        try cluster.run(for: .milliseconds(100))
        try cluster.startAll()
      }
      cluster.setPlan(nil)
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }

  @Test("A request that arrives again after a restart is not executed again", .graded("thesis §6.3"))
  func duplicate() {
    duplicate(settings: Settings()) { cluster, leader in
      for id in cluster.servers { try cluster.crash(id) }
      try cluster.startAll()
    }
  }

  @Test("A request that arrives again after a snapshot is not executed again", .graded("§7, thesis §6.3"))
  func duplicateAfterSnapshot() {
    duplicate(settings: compacting) { cluster, leader in
      try cluster.compactAll()
      for id in cluster.servers { try cluster.crash(id) }
      try cluster.startAll()
    }
  }

  @Test("A request that arrives again after a change of leader is not executed again", .graded("thesis §6.3"))
  func duplicateAtAnother() {
    duplicate(settings: Settings()) { cluster, leader in
      cluster.isolate(leader)
      try cluster.awaitLeader(of: cluster.servers.subtracting([leader]))
      cluster.reconnect()
    }
  }

  @Test("A server that began with a snapshot knows which requests were executed", .graded("§7, thesis §6.3"))
  func duplicateAtNewServer() {
    duplicate(settings: compacting, servers: 4) { cluster, leader in
      try cluster.compactAll()
      try cluster.replace(with: [leader, ServerID(leader.number % 3 + 1), 4])
      _ = try cluster.makeLead(4)
    }
  }

  /// The same requests arrive before and after an incident.
  private func duplicate(
    settings: Settings, servers: Int = 3,
    _ incident: @escaping (inout CheckedCluster<Submitted<KeyValueServer>>, ServerID) throws -> Void
  ) {
    durableLab.examine(servers: servers, voters: [1, 2, 3], seeds: 3, settings: settings) { cluster in
      var leader = try cluster.awaitLeader(of: [1, 2, 3])
      let session = try cluster.openSession(at: leader)
      try cluster.expect(done(.done), to: .append("a", [1]), number: 2, in: session, of: leader, .exactlyOnce)
      try cluster.expect(
        done(.swapped(true)), to: .compareAndSwap("b", nil, [1]), number: 3, in: session, of: leader, .exactlyOnce)
      try cluster.run(for: .milliseconds(200))
      try incident(&cluster, leader)
      leader = try cluster.awaitLeader(of: cluster.members)
      try cluster.send(.append("a", [1]), number: 2, in: session, to: leader)
      try cluster.expect(
        done(.swapped(true)), to: .compareAndSwap("b", nil, [1]), number: 3, in: session, of: leader, .exactlyOnce)
      try cluster.expect(done(.value([1])), to: .get("a"), number: 4, in: session, of: leader, .exactlyOnce)
    }
  }

  @Test("A result that is too large is sent once, and no server keeps it", .graded("lesson 6"))
  func largeResults() {
    let limits = SessionLimits(resultSize: 8)
    let settings = Settings(snapshots: compacting.snapshots, service: ServiceSettings(sessions: limits))
    durableLab.examine(servers: 3, seeds: 2, settings: settings) { cluster in
      let leader = try cluster.awaitLeader()
      let session = try cluster.openSession(at: leader)
      // With the byte for its kind the result has as many bytes as the limit.
      let longest = bytes("0123456")
      try cluster.expect(done(.done), to: .put("a", longest), number: 2, in: session, of: leader, .sessions)
      for _ in 1...2 {
        try cluster.expect(done(.value(longest)), to: .get("a"), number: 3, in: session, of: leader, .sessions)
      }
      let value = longest + bytes("7")
      try cluster.expect(done(.done), to: .put("a", value), number: 4, in: session, of: leader, .sessions)
      try cluster.expect(done(.value(value)), to: .get("a"), number: 5, in: session, of: leader, .sessions)
      try cluster.expect(.resultNotKept, to: .get("a"), number: 5, in: session, of: leader, .sessions)
      try cluster.run(for: .milliseconds(200))
      try cluster.compactAll()
      cluster.isolate(leader)
      let other = try cluster.awaitLeader(of: cluster.servers.subtracting([leader]))
      cluster.reconnect()
      try cluster.expect(.resultNotKept, to: .get("a"), number: 5, in: session, of: other, .sessions)
      for _ in 1...2 {
        try cluster.expect(done(.done), to: .put("a", []), number: 6, in: session, of: other, .sessions)
      }
    }
  }

  @Test("Sessions expire by the time in the log, whatever the servers' clocks say", .graded("thesis §6.3"))
  func clocks() {
    let settings = Settings(
      service: ServiceSettings(
        sessions: SessionLimits(lifetime: .milliseconds(300)), retry: .milliseconds(50) ... .milliseconds(60)))
    durableLab.examine(servers: 3, seeds: 2, settings: settings, covering: .completedCall, .expiredSession) { cluster in
      cluster.world { $0.setClockRate(0.6, of: 1) }
      cluster.world { $0.setClockRate(1.7, of: 2) }
      cluster.addClients(3)
      cluster.setPlan { client, count, random in
        client == 1 ? nil : anything(keys: 2)(client, count, &random)
      }
      for _ in 1...3 {
        let place = cluster.call(.append("k0", bytes("1.\(cluster.calls.count) ")), by: 1)
        try cluster.run(for: .milliseconds(700))
        if let leader = cluster.leader { try cluster.restart(leader) }
        try cluster.run(for: .milliseconds(500))
        try cluster.awaitEnd(of: [place])
      }
      cluster.setPlan(nil)
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }

  @Test("If there are too many sessions, the same ones end on all servers", .graded("thesis §6.3"))
  func manySessions() {
    let settings = Settings(
      snapshots: compacting.snapshots, service: ServiceSettings(sessions: SessionLimits(count: 3)))
    durableLab.examine(
      servers: 3, seeds: 5, settings: settings, covering: .completedCall, .expiredSession, .restart
    ) { cluster in
      cluster.addClients(6)
      // A client whose session has ended does not know the outcome of its call. Many unknown outcomes are hard to
      // check.
      cluster.setPlan { client, count, random in count < 12 ? anything(keys: 12)(client, count, &random) : nil }
      for number in 1...8 {
        try cluster.run(for: .milliseconds(400))
        try cluster.restart(ServerID(number % 3 + 1))
      }
      cluster.setPlan(nil)
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }

  @Test("Log and snapshots stay small, however long the service runs", .graded("§7"))
  func bounded() {
    // A leader that sends a snapshot keeps its log for a while, but no more of it than this.
    var settings = compacting
    settings.snapshots.largestLog = 3000
    durableLab.examine(servers: 3, seeds: 3, settings: settings, covering: .completedCall, .compaction) { cluster in
      cluster.addClients(4)
      cluster.setPlan { client, count, random in
        StoreCommand.put("k\(random.below(4))", bytes("\(client.number).\(count)")).bytes
      }
      for _ in 1...6 {
        try cluster.run(for: .milliseconds(400))
        for id in cluster.running {
          guard let state = cluster.state(id) else { continue }
          let size = state.entries.reduce(0) { $0 + $1.size }
          try require(
            size <= 20_000, .compaction,
            "A snapshot is due every 1,500 bytes. \(id)'s log should hold at most 20,000 bytes; it holds \(size).",
            advice: "Does the service pass `.takeSnapshot` on, and what does `stateMachineSnapshot` return?")
          let snapshot = state.snapshot?.data.count ?? 0
          try require(
            snapshot <= 600, .compaction,
            "Four short values and four sessions should take at most 600 bytes; \(id)'s snapshot has \(snapshot).",
            advice: "What in the serialized state grows with every call? A session keeps one result.")
        }
      }
      cluster.setPlan(nil)
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }

  @Test("A server whose snapshot cannot be read does not start, and gives the reason", .graded("§7"))
  func unreadable() {
    lab.inspect {
      let snapshot = Snapshot(
        SnapshotMetadata(last: LogPosition(term: 1, index: 4), configuration: Configuration(voters: [1])), data: [1, 2])
      let disk = DiskImage(kept: PersistentState(term: 1, snapshot: snapshot))
      do throws(BootFailure) {
        _ = try StoreServer.boot(1, in: Configuration(voters: [1]), settings: Settings(), from: disk)
      } catch {
        return try require(
          error.description.contains("1.4"), .serviceSnapshot,
          "The failure should name the snapshot through 1.4. It says: \(error).",
          advice: "What does `boot` throw when the snapshot on the disk cannot be read?")
      }
      throw Violation(
        .serviceSnapshot,
        "A snapshot of two bytes cannot be read, so the server should not start. It does.",
        advice: "What does `boot` throw when the snapshot on the disk cannot be read?")
    }
  }

  @Test("A server that was down for long installs a snapshot, while many clients go on", .graded("§7"))
  func away() {
    durableLab.examine(
      servers: 3, seeds: 3, settings: compacting, covering: .completedCall, .installedSnapshot
    ) { cluster in
      cluster.addClients(5)
      cluster.setPlan(anything(keys: 4))
      try cluster.run(for: .milliseconds(400))
      let leader = try cluster.awaitLeader()
      let away = ServerID(leader.number % 3 + 1)
      try cluster.crash(away)
      try cluster.run(for: .milliseconds(400))
      try cluster.start(away)
      try cluster.run(for: .milliseconds(300))
      try cluster.crash(leader)
      try cluster.run(for: .milliseconds(600))
      cluster.setPlan(nil)
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }
}
