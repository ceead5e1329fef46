import Checkers
import LabSuite
import SafetyScenarios
import Simulator
import Snapshots
import Testing
import Vocabulary

/// Tests that the leader sends its snapshot to followers whose next entry has been compacted (§7). With
/// `manualSnapshots`, a server compacts its log only when the test asks. With `frequentSnapshots`, it does so every few
/// entries.
@Suite("Sending")
struct Sending {
  @Test("A follower that was partitioned receives the snapshot and then the log", .graded("§7"), arguments: [3, 4, 5])
  func behind(servers: Int) {
    lab.examine(servers: servers, seeds: 5, settings: manualSnapshots, covering: .compaction, .installedSnapshot) {
      cluster in
      let leader = try cluster.awaitLeader()
      let follower = ServerID(leader.number % cluster.servers.count + 1)
      // The follower stays isolated while the others commit five commands and compact their logs.
      try cluster.isolateUntilCompacted(follower)
      let others = cluster.servers.subtracting([follower])
      for number in 6...8 { try cluster.commit(command(number), by: others) }
      cluster.reconnect()
      try cluster.healAndExpectConvergence()
    }
  }

  @Test("An up-to-date follower is not sent a snapshot", .graded("§7"))
  func ahead() {
    lab.enforcing(.snapshotSending).examine(servers: 3, seeds: 8, settings: frequentSnapshots) {
      try $0.proposeUnderFaults()
    }

    lab.examine(servers: 3, seeds: 3, settings: manualSnapshots, link: .fifo, covering: .compaction) { cluster in
      for number in 1...5 { try cluster.commit(command(number)) }
      try cluster.run(for: .milliseconds(200))
      try cluster.compactAll()
      let isSent = try cluster.run(until: { !$0.inFlight(.installSnapshot).isEmpty }, within: .seconds(1))
      try require(
        !isSent, .convention(.snapshotSending),
        "Expected no InstallSnapshot, because every server already has the entries, but the leader sent one.")
      for number in 6...9 { try cluster.commit(command(number)) }
      try cluster.awaitSameLogs(of: cluster.servers)
    }
  }

  @Test("A follower that lacks a single compacted entry receives the snapshot", .graded("§7"))
  func boundary() { scenarios.oneCompactedEntry() }

  /// Runs a scenario in which the leader, S1, has just sent the first chunk of its snapshot to S3. S3 lacks five
  /// entries that S1 has compacted, and a sixth that is still in S1's log. S2 is up to date.
  private func examineTransfer(
    settings: Settings = manualSnapshots, _ scenario: @escaping (inout Cluster) throws -> Void
  ) {
    lab.examine(servers: 3, settings: settings, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      for number in 1...4 { try cluster.accept(command(number), by: 1) }
      try cluster.commitLog(of: 1, with: [2])
      try cluster.compact(1)
      try cluster.accept(command("next"), by: 1)
      try cluster.commitLog(of: 1, with: [2])
      cluster.drop(.appendEntries, of: [3])
      try cluster.beginSnapshotTransfer(from: 1, to: 3)
      try scenario(&cluster)
    }
  }

  private func chunksInFlight(from leader: ServerID, in cluster: Cluster) -> [Envelope] {
    cluster.inFlight(.installSnapshot).filter { $0.sender == leader }
  }

  @Test("Chunks have the configured size", .graded("Figure 13"), arguments: [0, 1, 16, 1000])
  func chunkSize(setting: Int) {
    examineTransfer(settings: Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: setting))) { cluster in
      let size = cluster.state(1)?.snapshot?.data.count ?? 0
      for start in stride(from: 0, to: size, by: max(1, setting)) {
        let expected = min(max(1, setting), size - start)
        guard case .installSnapshot(let chunk)? = chunksInFlight(from: 1, in: cluster).first?.message else {
          throw Violation(
            .convention(.installation),
            "S3 has \(start) of \(size) snapshot bytes. Expected S1 to send the next chunk, but it sent none.")
        }
        try require(
          chunk.offset == start && chunk.data.count == expected, .convention(.installation),
          """
          S3 has \(start) of \(size) snapshot bytes, and the chunk size is set to \(setting). Expected a chunk of \
          \(count(expected, "byte")) at offset \(start), but S1 sent \(count(chunk.data.count, "byte")) at offset \
          \(chunk.offset).
          """,
          advice: "Check the offset and the maximum size of the next chunk. A chunk size below 1 counts as 1.")
        try deliverChunkAndReply(in: &cluster)
      }
    }
  }

  /// Continues the transfer until S3 has installed the snapshot. Its reply is left in flight.
  private func finishTransfer(_ cluster: inout Cluster) throws {
    try cluster.replicate(from: 1, to: [3], expecting: "S3 to install S1's snapshot") { $0.base(3) != .origin }
  }

  /// Asks S1 to compact its log, and requires that the log then has the given base.
  private func compact(expectingBase base: LogPosition, in cluster: inout Cluster, _ context: String) throws {
    try cluster.compact(1)
    try require(
      cluster.base(1) == base, .convention(.compaction),
      "S1 was asked to compact \(context). Expected its log to have base \(base), but it has base \(cluster.base(1)).")
  }

  /// Delivers one chunk from S1 to S3, and then S3's reply.
  private func deliverChunkAndReply(in cluster: inout Cluster) throws {
    try cluster.deliver(.installSnapshot, from: 1, to: 3)
    try cluster.deliver(.installSnapshotReply, from: 3, to: 1)
  }

  @Test("The leader postpones compaction after a transfer, unless its log is too large", .graded("§7"))
  func compactionWaits() {
    let settings = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16, maxLogSize: 200))
    examineTransfer(settings: settings) { cluster in
      try finishTransfer(&cluster)
      // S3's acknowledgment of the last chunk arrives after eight heartbeats, and then eight more pass.
      for _ in 1...2 {
        for _ in 1...8 {
          try cluster.fire(.heartbeat, of: 1)
          try cluster.replicate(from: 1, to: [2])
        }
        try cluster.deliverAll(.installSnapshotReply)
      }
      try compact(expectingBase: at(1, 5), in: &cluster, "eight heartbeats after S3 acknowledged its snapshot")

      for number in 1...10 { try cluster.accept(command(number), by: 1) }
      try cluster.commitLog(of: 1, with: [2])
      try compact(expectingBase: at(1, 16), in: &cluster, "a log that exceeds `maxLogSize` (200 bytes)")
    }
  }

  @Test("A leader that learns of a higher term sends no snapshot", .graded("§5.1, §7"))
  func deposed() {
    lab.examine(servers: 3, settings: manualSnapshots, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      for number in 1...4 { try cluster.accept(command(number), by: 1) }
      try cluster.commitLog(of: 1, with: [2])
      try cluster.compact(1)

      let step = try cluster.inject(cluster.appendReply(.refused, term: 9), from: 3, to: 1)
      try require(
        !step.sent.contains { $0.message.kind == .installSnapshot }, .convention(.roles),
        """
        S3 needs a snapshot, but its reply has a higher term. Expected S1 to step down without sending a chunk, but it \
        sent one.
        """)
    }
  }

  @Test("Log replication resumes immediately after the last chunk", .graded("§7"))
  func takesOver() {
    lab.enforcing(.followerProgress, .requestNumbers).examine(servers: 3, seeds: 8, settings: frequentSnapshots) {
      try $0.proposeUnderFaults()
    }

    examineTransfer { cluster in
      try finishTransfer(&cluster)
      cluster.drop(.installSnapshot)
      cluster.drop(.appendEntries)
      try cluster.deliverAll(.installSnapshotReply)

      let matchIndex = cluster.progress(of: 3, at: 1)?.matchIndex ?? .zero
      try require(
        matchIndex == 5, .convention(.snapshotSending),
        "Expected matchIndex 5 for S3 after it installed a snapshot through 1.5, but it is \(matchIndex)."
      )
      try require(
        chunksInFlight(from: 1, in: cluster).isEmpty, .convention(.snapshotSending),
        "Expected no more chunks after S3 installed the snapshot, but S1 sent another.")
      let nextRequest = cluster.inFlight(.appendEntries).first { $0.receiver == 3 }
      try require(
        nextRequest != nil, .convention(.snapshotSending),
        "Expected S1 to send the next entry after S3 installed the snapshot, but it did not.")

      try cluster.replicateEntry(6, from: 1, to: 3)
      // `holding` lists the terms of the entries after the base.
      try cluster.expect(3, base: at(1, 5), holding: [1], after: "S3 installed a snapshot and received the next entry")
    }
  }

  @Test("A reelected leader does not resume transfers from its earlier term", .graded("§7"))
  func forgets() {
    examineTransfer { cluster in
      try cluster.startTerm(of: 2, with: [3])
      try cluster.replicate(from: 2, to: [1])
      try cluster.restart(2)
      cluster.dropAll()
      try cluster.startTerm(of: 1, with: [2])
      cluster.dropAll()
      for _ in 1...5 { try cluster.fire(.heartbeat, of: 1) }
      try require(
        chunksInFlight(from: 1, in: cluster).isEmpty, .convention(.snapshotSending),
        "S1 was reelected and has not heard from S3 yet. Expected it to send no chunk, but it sent one.")
    }
  }

  @Test("Several followers receive snapshots concurrently while heartbeats continue", .graded("§7"), arguments: [5, 7])
  func several(servers: Int) {
    lab.examine(servers: servers, seeds: 3, settings: manualSnapshots, link: .fifo, covering: .installedSnapshot) {
      cluster in
      let leader = try cluster.awaitLeader()
      for id in cluster.servers { cluster.world { $0.setSnapshotSize(2000, of: id) } }
      let crashed = ServerSet(cluster.servers.subtracting([leader]).prefix((servers - 1) / 2))
      for id in crashed { try cluster.crash(id) }
      for number in 1...5 { try cluster.commit(command(number), by: cluster.servers.subtracting(crashed)) }
      try cluster.compactAll()

      for id in crashed { try cluster.start(id) }
      let areTransfersConcurrent = try cluster.run(
        until: { cluster in crashed.allSatisfy { cluster.inFlight(.installSnapshot).map(\.receiver).contains($0) } },
        within: .seconds(1))
      try require(
        areTransfersConcurrent, .convention(.snapshotSending),
        "Expected concurrent snapshot transfers to \(crashed), but chunks were never in flight to all of them at once.")

      try cluster.commit(command("meanwhile"), by: cluster.servers.subtracting(crashed))
      try cluster.expectNoElection(for: .seconds(2))
      try cluster.awaitSameLogs(of: cluster.servers)
    }
  }

  /// `number` is how many chunks or replies are delivered before one is lost.
  @Test("A lost chunk or reply does not stop a transfer", .graded("§5.1, §7"), arguments: [0, 1, 2])
  func lost(number: Int) {
    for kind in [Message.Kind.installSnapshot, .installSnapshotReply] {
      lab.examine(servers: 3, settings: manualSnapshots, link: .fifo, covering: .installedSnapshot) { cluster in
        let leader = try cluster.awaitLeader()
        let follower = ServerID(leader.number % 3 + 1)
        try cluster.isolateUntilCompacted(follower)
        cluster.reconnect()

        for delivered in 0...number {
          let isSent = try cluster.run(until: { !$0.inFlight(kind).isEmpty }, within: .seconds(3))
          // A student's design may need fewer messages, and then stops here.
          guard try cluster.reached(isSent, "a chunk or reply to be in flight") else { break }
          if delivered < number { try cluster.deliverAll(kind) }
        }

        if number == 1, kind == .installSnapshot {
          try cluster.runOnCopy { cluster in
            try cluster.runWhileDropping(kind)
            try cluster.commit(command("later"), by: cluster.servers.subtracting([follower]))
            try cluster.awaitSameLogs(of: cluster.servers, within: .seconds(30))
          }
        }

        cluster.drop(kind)
        try cluster.run(for: .seconds(2))
        try cluster.commit(command("after"))
        try cluster.awaitSameLogs(of: cluster.servers)
      }
    }
  }

  @Test("A follower that crashes during a transfer still catches up", .graded("§7"))
  func followerCrashes() {
    lab.examine(servers: 3, seeds: 5, settings: manualSnapshots, covering: .restart, .installedSnapshot) { cluster in
      let leader = try cluster.awaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      for id in cluster.servers { cluster.world { $0.setSnapshotSize(400, of: id) } }
      try cluster.isolateUntilCompacted(follower)
      cluster.reconnect()
      for round in 1...4 {
        _ = try cluster.run(until: { !$0.inFlight(.installSnapshotReply).isEmpty }, within: .seconds(2))
        try cluster.run(for: .milliseconds(Int64(3 * round)))
        try cluster.restart(follower)
      }
      try cluster.healAndExpectConvergence()
    }
  }

  @Test("A follower catches up when the leader changes during a transfer", .graded("§7"), arguments: [3, 5])
  func leaderChanges(servers: Int) {
    lab.examine(servers: servers, seeds: 5, settings: manualSnapshots, covering: .installedSnapshot) { cluster in
      let leader = try cluster.awaitLeader()
      let follower = ServerID(leader.number % servers + 1)
      for id in cluster.servers { cluster.world { $0.setSnapshotSize(600, of: id) } }
      try cluster.isolateUntilCompacted(follower)
      cluster.reconnect()
      for _ in 1...2 {
        _ = try cluster.run(until: { !$0.inFlight(.installSnapshotReply).isEmpty }, within: .seconds(2))
        try cluster.run(for: .milliseconds(20))
        guard let leader = cluster.leader, leader != follower else { continue }
        cluster.isolate(leader)
        _ = try cluster.run(until: { $0.leader != leader }, within: .seconds(2))
        cluster.reconnect()
      }
      try cluster.healAndExpectConvergence()
    }
  }

  @Test("A transfer completes even if the leader takes newer snapshots", .graded("§7"))
  func newerSnapshots() { scenarios.compactionDuringTransfer() }

  @Test("Transfers complete despite lost, duplicated and delayed messages", .graded("§7"), arguments: [3, 5])
  func badLinks(servers: Int) {
    lab.examine(
      servers: servers, seeds: 10, settings: manualSnapshots, covering: .installedSnapshot, .lostMessage,
      .duplicateMessage
    ) { cluster in
      for id in cluster.servers { cluster.world { $0.setSnapshotSize(150, of: id) } }
      for number in 1...3 { try cluster.commit(command(number)) }
      for round in 1...3 {
        let victim = ServerID(1 + round % servers)
        try cluster.crash(victim)
        for number in 1...3 { try cluster.commit(command(10 * round + number)) }
        try cluster.compactAll()

        cluster.world { world in
          world.network.changeAll { link in
            // These are probabilities per message.
            link.loss = 0.15
            link.duplication = 0.3
            link.delay = 0.15
            link.maxDelay = .milliseconds(300)
          }
        }
        try cluster.start(victim)
        try cluster.run(for: .milliseconds(1500))

        cluster.world { $0.heal() }
        try cluster.commit(command("round \(round)"))
      }
      try cluster.healAndExpectConvergence()
    }
  }

  @Test("A 64 MiB snapshot is sent over a slow link without causing an election", .graded("§7"))
  func slowLink() {
    let settings = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 1 << 18))
    lab.examine(servers: 3, settings: settings, link: .fifo, covering: .installedSnapshot) { cluster in
      let leader = try cluster.awaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      cluster.world { $0.setSnapshotSize(64 << 20, of: leader) }
      try cluster.crash(follower)
      try cluster.isolateUntilCompacted(follower)

      // Each chunk takes longer than a heartbeat interval, and almost half an election timeout.
      cluster.world { $0.network[leader, follower].bytesPerSecond = 4 << 20 }
      cluster.reconnect()
      try cluster.start(follower)
      let elections = cluster.coverage[.election]
      let isInstalled = try cluster.run(until: { $0.base(follower).index > .zero }, within: .seconds(60))
      try require(
        isInstalled, .progress(.snapshotSending),
        """
        Sending 64 MiB at 4 MiB/s takes 16 seconds. Expected the snapshot to be installed within 60 seconds, but it \
        was not.
        """)
      try require(
        cluster.coverage[.election] == elections, .convention(.stability),
        "Expected no elections during the snapshot transfer, but \(cluster.coverage[.election] - elections) started.")

      try cluster.commit(command("after"), within: .seconds(10))
    }
  }
}
