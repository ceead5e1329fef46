import Checkers
import LabSuite
import LogReplication
import Snapshots
import Testing
import Vocabulary

/// Component tests for `CompactedReplication`, which manages the leader's snapshot transfers (§7). `at(2, 5)` is the
/// log position with term 2 and index 5, written 2.5.
@Suite("Snapshot transfers")
struct SnapshotTransfers {
  private let data = Array(UInt8(0)..<100)
  /// A snapshot through 1.5.
  private var olderSnapshot: Snapshot { snapshot(data) }
  /// A snapshot through 1.9.
  private var newerSnapshot: Snapshot { snapshot(data.reversed(), through: at(1, 9)) }

  /// The state of S1 as the leader of term 3, with a log that ends at 1.10.
  private struct Leader {
    var replication: CompactedReplication
    var log: Log
    var snapshot: Snapshot?
    /// The number of the most recent request.
    var lastRequest = RequestNumber.zero

    /// Runs `body` on the leader's state, and returns the resulting effects.
    mutating func collectEffects(
      of body: (inout CompactedReplication, inout Log, Snapshot?, inout Effects) -> Void
    ) -> [Effect] {
      var effects = Effects()
      body(&replication, &log, snapshot, &effects)
      for case .send(let message, _) in effects.list {
        switch message {
        case .appendEntries(let request): lastRequest = max(lastRequest, request.number)
        case .installSnapshot(let chunk): lastRequest = max(lastRequest, chunk.number)
        default: break
        }
      }
      return effects.list
    }

    mutating func sendHeartbeats() -> [Effect] {
      collectEffects { replication, log, _, effects in replication.sendHeartbeats(from: log, into: &effects) }
    }

    /// Delivers an AppendEntries reply from each of these followers, and describes the chunks that the leader sends.
    /// The replies say nothing new about the followers' logs.
    mutating func hear(from followers: ServerSet) -> [String] {
      describeChunks(in: followers.flatMap { receive(AppendEntries.Reply.Outcome.refused, from: $0, to: lastRequest) })
    }

    /// Has all followers reply to a leader whose snapshot they need.
    mutating func startTransfers() {
      let expected = replication.servers
      let sent = hear(from: expected)
      let found = replication.snapshotReceivers
      checkSetup(
        found == expected && sent.count == expected.count,
        """
        \(expected) replied to the leader, and their logs end before its base, \(log.base). Expected it to start a \
        transfer and send one chunk to each, but it started transfers to \(found) and sent \
        \(count(sent.count, "chunk")).
        """)
    }

    /// Delivers a follower's reply to the InstallSnapshot request with the given number.
    mutating func receive(
      _ outcome: InstallSnapshot.Reply.Outcome, from follower: ServerID, to number: RequestNumber, in term: Term = 3
    ) -> [Effect] {
      let reply = InstallSnapshot.Reply(term: term, number: number, outcome: outcome)
      return collectEffects { replication, log, snapshot, effects in
        replication.receive(reply, from: follower, &log, in: metadata().configuration, snapshot, into: &effects)
      }
    }

    /// Delivers a follower's reply to the AppendEntries request with the given number.
    mutating func receive(
      _ outcome: AppendEntries.Reply.Outcome, from follower: ServerID, to number: RequestNumber, in term: Term = 3
    ) -> [Effect] {
      let reply = AppendEntries.Reply(term: term, number: number, outcome: outcome)
      return collectEffects { replication, log, snapshot, effects in
        replication.receive(reply, from: follower, &log, in: metadata().configuration, snapshot, into: &effects)
      }
    }
  }

  /// Returns a leader with the given base and no snapshot yet, which has already learned each follower's last
  /// index.
  private func makeLeader(followersEndingAt lastIndexes: [ServerID: Index], base: Index = 9, maxLogSize: Int = 200)
    -> Leader
  {
    let log = Log(entries([Term](repeating: 1, count: base.distance(to: 10)), after: base), after: at(1, base))
    let replication = Replication(
      by: 1, in: 3, to: ServerSet(lastIndexes.keys), after: at(1, 10), settings: ReplicationSettings(window: 4))
    let settings = SnapshotSettings(interval: nil, chunkSize: 10, maxLogSize: maxLogSize)
    var leader = Leader(replication: CompactedReplication(replication, settings: settings), log: log)
    if !lastIndexes.isEmpty { probeFollowers(endingAt: lastIndexes, from: &leader) }
    return leader
  }

  /// Exchanges heartbeats and replies until the leader knows the last index of each follower.
  private func probeFollowers(endingAt lastIndexes: [ServerID: Index], from leader: inout Leader) {
    for _ in 1...4 {
      for case .send(.appendEntries(let request), let follower) in leader.sendHeartbeats() {
        guard let lastIndex = lastIndexes[follower] else { continue }
        let hasPrevious = lastIndex >= request.previous.index
        let outcome: AppendEntries.Reply.Outcome =
          hasPrevious
          ? .matched(through: request.previous.index) : .conflict(at: request.previous, hint: at(1, lastIndex))
        _ = leader.receive(outcome, from: follower, to: request.number)
      }
    }
  }

  private func expectChunks(_ found: [String], _ expected: [String], _ context: String) throws {
    func list(_ chunks: [String]) -> String { chunks.isEmpty ? "none" : chunks.joined(separator: "; ") }
    try require(
      found == expected, .convention(.snapshotSending),
      "\(context). Expected chunks: \(list(expected)). Actual chunks: \(list(found)).")
  }

  private func expect(receivers expected: ServerSet, _ leader: Leader, _ context: String) throws {
    let found = leader.replication.snapshotReceivers
    try require(
      found == expected, .convention(.snapshotSending),
      "\(context). Expected transfers to \(expected), but found transfers to \(found).")
  }

  @Test("A follower whose next entry has been compacted is sent the snapshot", .graded("§7"))
  func lagging() {
    lab.inspect {
      var leader = makeLeader(followersEndingAt: [2: 3, 3: 8, 4: 9, 5: 10])
      try expectChunks(leader.hear(from: [2, 3]), [], "S2 and S3 need a snapshot, but the leader has none")

      leader.snapshot = newerSnapshot
      let context = "The leader's base is 1.9, and the logs of S2 to S5 end at indexes 3, 8, 9 and 10"
      try expectChunks(leader.hear(from: [2]), ["S2: 1.9 from byte 0"], "\(context). Only S2 replied")
      try expect(receivers: [2], leader, "\(context). Only S2 replied")
      try expectChunks(leader.hear(from: [3, 4, 5]), ["S3: 1.9 from byte 0"], "\(context). S3 to S5 replied")
      try expect(receivers: [2, 3], leader, "S2 and S3 were sent the first chunk")
      try expectChunks(leader.hear(from: [2, 3]), [], "S2 and S3 replied to AppendEntries during their transfers")
    }
  }

  @Test("A transfer continues with the same snapshot when the leader takes a newer one", .graded("§7"))
  func newer() {
    lab.inspect {
      var leader = makeLeader(followersEndingAt: [2: 3], base: 5)
      leader.snapshot = olderSnapshot
      try expectChunks(
        leader.hear(from: [2]), ["S2: 1.5 from byte 0"], "The leader's base is 1.5, and S2's log ends at index 3")

      leader.snapshot = newerSnapshot
      leader.log = Log(entries([1], after: 9), after: at(1, 9))
      leader.replication.setFollowers([2, 3], after: at(1, 10))
      probeFollowers(endingAt: [3: 8], from: &leader)
      _ = leader.hear(from: [2])

      let transfers = leader.replication.outgoing.map { "\($0.follower): \($0.snapshot.last)" }.sorted()
      try require(
        !transfers.contains("S3: 1.5"), .progress(.snapshotSending),
        "The leader's base is 1.9, but it started to send S3 a snapshot through 1.5, which cannot bring S3 up to date.")
      try expectChunks(
        transfers, ["S2: 1.5", "S3: 1.9"],
        """
        While S2 was receiving the snapshot through 1.5, the leader took a snapshot through 1.9 and added S3, which \
        needs a snapshot
        """)
    }
  }

  @Test("A transfer ends when the follower no longer needs it", .graded("§7"))
  func notNeeded() {
    lab.inspect {
      var leader = makeLeader(followersEndingAt: [2: 3, 3: 8])
      leader.snapshot = newerSnapshot
      leader.startTransfers()

      _ = leader.receive(AppendEntries.Reply.Outcome.matched(through: 9), from: 3, to: leader.lastRequest)
      try expectChunks(leader.hear(from: [3]), [], "S3 reported that its log matches through index 9")
      try expect(receivers: [2], leader, "During its transfer, S3 reported that its log matches through index 9")

      leader.replication.setFollowers([3], after: at(1, 10))
      try expect(receivers: [], leader, "S2 was removed from the followers")
    }
  }

  @Test("A reply for another snapshot or an earlier transfer triggers no chunk", .graded("§7"))
  func oldReplies() {
    lab.inspect {
      var leader = makeLeader(followersEndingAt: [2: 3, 3: 8])
      leader.snapshot = newerSnapshot
      let earlierRequest = leader.lastRequest
      leader.startTransfers()
      let latestRequest = leader.lastRequest

      func received(_ snapshot: LogPosition) -> InstallSnapshot.Reply.Outcome { .received(last: snapshot, bytes: 10) }
      try expectChunks(
        describeChunks(in: leader.receive(received(at(1, 9)), from: 2, to: earlierRequest)), [],
        "S2 replied to a request that was sent before its transfer started")
      try expectChunks(
        describeChunks(in: leader.receive(received(at(1, 5)), from: 2, to: latestRequest)), [],
        "S2 is receiving the snapshot through 1.9, but acknowledged bytes of the snapshot through 1.5")
      try expectChunks(
        describeChunks(in: leader.receive(received(at(1, 9)), from: 4, to: latestRequest)), [],
        "S4 acknowledged snapshot bytes, although no transfer to S4 is in progress")
      try expectChunks(
        describeChunks(in: leader.receive(received(at(1, 9)), from: 2, to: latestRequest, in: 2)), [],
        "A reply from term 2 arrived in term 3")
      try expectChunks(
        describeChunks(in: leader.receive(received(at(1, 9)), from: 2, to: latestRequest)), ["S2: 1.9 from byte 10"],
        "S2 acknowledged the first 10 bytes of its transfer")
      try expectChunks(
        describeChunks(in: leader.receive(received(at(1, 9)), from: 2, to: latestRequest)), [],
        "The same reply arrived again")
    }
  }

  @Test("A reply from another term triggers no chunk", .graded("§5.1"))
  func otherTerms() {
    lab.inspect {
      for term in tracked([2, 4] as [Term]) {
        var leader = makeLeader(followersEndingAt: [2: 3])
        leader.snapshot = newerSnapshot
        try expectChunks(
          describeChunks(
            in: leader.receive(AppendEntries.Reply.Outcome.refused, from: 2, to: leader.lastRequest, in: term)), [],
          "S2 needs a snapshot, and the leader of term 3 received an AppendEntries reply from term \(term)")
        try expectChunks(
          describeChunks(
            in: leader.receive(InstallSnapshot.Reply.Outcome.refused, from: 2, to: leader.lastRequest, in: term)), [],
          "S2 needs a snapshot, and the leader of term 3 received an InstallSnapshot reply from term \(term)")
      }
    }
  }

  @Test("An installed snapshot ends its transfer, and log replication resumes", .graded("§7; Figure 2, Leaders"))
  func installed() {
    lab.inspect {
      var leader = makeLeader(followersEndingAt: [2: 3, 3: 8])
      leader.snapshot = newerSnapshot
      leader.startTransfers()

      let effectsOfOlderReply = leader.receive(
        InstallSnapshot.Reply.Outcome.installed(through: 5), from: 2, to: leader.lastRequest)
      try expectChunks(
        describeChunks(in: effectsOfOlderReply), [],
        "S2 is receiving the snapshot through 1.9, but reported installing an older snapshot through index 5")
      try expect(
        receivers: [2, 3], leader,
        "S2 is receiving the snapshot through 1.9, but reported installing an older snapshot through index 5")

      _ = leader.receive(InstallSnapshot.Reply.Outcome.installed(through: 9), from: 2, to: leader.lastRequest, in: 2)
      try expect(receivers: [2, 3], leader, "A reply from term 2 arrived during the transfer to S2 in term 3")

      let effects = leader.receive(InstallSnapshot.Reply.Outcome.installed(through: 9), from: 2, to: leader.lastRequest)
      try expect(receivers: [3], leader, "S2 reported installing the snapshot through 1.9")
      let matchIndex = leader.replication.followers.first { $0.follower == 2 }?.matchIndex ?? .zero
      let isNextEntrySent = effects.contains { effect in
        if case .send(.appendEntries(let request), 2) = effect { request.previous == at(1, 9) } else { false }
      }
      try require(
        matchIndex == 9 && isNextEntrySent, matchIndex > 9 ? .safety(.snapshotSending) : .convention(.snapshotSending),
        """
        S2 reported installing the snapshot through 1.9. Expected the leader to set matchIndex to 9 and send the next \
        entry, but matchIndex is \(matchIndex) and the entry was \(isNextEntrySent ? "" : "not ")sent.
        """)
    }
  }

  @Test("A follower that installs an outdated snapshot is sent the newer one", .graded("§7"))
  func installedOlder() {
    lab.inspect {
      var leader = makeLeader(followersEndingAt: [2: 3], base: 5)
      leader.snapshot = olderSnapshot
      leader.startTransfers()

      leader.snapshot = newerSnapshot
      leader.log = Log(entries([1], after: 9), after: at(1, 9))
      try expectChunks(
        describeChunks(
          in: leader.receive(InstallSnapshot.Reply.Outcome.installed(through: 5), from: 2, to: leader.lastRequest)),
        ["S2: 1.9 from byte 0"],
        "S2 installed the snapshot through 1.5, but the leader has since compacted its log through 1.9")
    }
  }

  @Test(
    "Compaction is postponed for ten heartbeats after a transfer starts, and after each InstallSnapshot reply",
    .graded("§7"))
  func delay() {
    lab.inspect {
      var newLeader = makeLeader(followersEndingAt: [:])
      try expect(delay: 0, &newLeader, "The server has just become leader")

      for isInstalled in tracked([false, true]) {
        var leader = makeLeader(followersEndingAt: [2: 3, 3: 8])
        leader.snapshot = newerSnapshot
        leader.startTransfers()
        try expect(delay: 10, &leader, "S2 and S3 were sent their first chunks and have not replied")

        _ = leader.receive(.received(last: at(1, 9), bytes: 10), from: 2, to: leader.lastRequest)
        for _ in 1...8 { _ = leader.sendHeartbeats() }
        let outcome: InstallSnapshot.Reply.Outcome =
          isInstalled ? .installed(through: 9) : .received(last: at(1, 9), bytes: 10)
        _ = leader.receive(outcome, from: 3, to: leader.lastRequest)
        try expect(delay: 10, &leader, "S3 replied \"\(outcome)\" eight heartbeats after a reply from S2")
      }
      try ExhaustiveChecks.transfers()
    } whileOpen: {
      try ExhaustiveChecks.transfers()
    }
  }

  /// Requires that compaction is postponed for exactly `delay` more heartbeats. The leader postpones it so that it
  /// keeps the entries that a follower needs after its snapshot.
  private func expect(delay: Int, _ leader: inout Leader, _ context: String) throws {
    var found = 0
    while leader.replication.delaysCompaction(of: leader.log), found < 100 {
      _ = leader.sendHeartbeats()
      found += 1
    }
    try require(
      found == delay, .convention(.snapshotSending),
      """
      \(context). Expected compaction to be postponed for \(count(delay, "heartbeat")), but it was postponed for \
      \(found).
      """,
      advice: "Check which replies postpone compaction, and that the remaining delay is decremented on each heartbeat.")
  }

  @Test("A log that reaches the size limit is compacted even during a transfer", .graded("§7"))
  func largestLog() {
    lab.inspect {
      let cases = [(200, 399, true), (200, 400, false), (500, 499, true), (500, 500, false), (500, 600, false)]
      for (maxLogSize, size, isDelayed) in tracked(cases) {
        var leader = makeLeader(followersEndingAt: [2: 3], maxLogSize: maxLogSize)
        leader.snapshot = newerSnapshot
        leader.startTransfers()
        // An entry is 17 bytes larger than its command.
        let firstEntry = Entry(term: 1, .command([UInt8](repeating: 0, count: 100 - 17)))
        let secondEntry = Entry(term: 1, .command([UInt8](repeating: 0, count: size - 100 - 17)))
        let log = Log([firstEntry, secondEntry], after: at(1, 9))
        try require(
          leader.replication.delaysCompaction(of: log) == isDelayed, .convention(.compaction),
          """
          S2 is receiving a snapshot of 100 bytes, `maxLogSize` is \(maxLogSize) bytes, and the log has \(size) bytes. \
          Expected `delaysCompaction` to return \(isDelayed), but it returned \(!isDelayed).
          """,
          advice: "At what log size should the leader stop postponing compaction?")
      }
    }
  }

  @Test("Heartbeats trigger the retransmission of an unacknowledged chunk", .graded("§5.1: RPCs are retried"))
  func retries() {
    lab.inspect {
      var leader = makeLeader(followersEndingAt: [2: 3])
      leader.snapshot = newerSnapshot
      leader.startTransfers()

      let retransmissions = (1...8).filter { _ in !describeChunks(in: leader.sendHeartbeats()).isEmpty }
      try require(
        retransmissions == [2, 4, 8], .convention(.chunkPacing),
        """
        A chunk got no reply for eight heartbeats. Expected retransmissions at heartbeats [2, 4, 8], but got them at \
        \(retransmissions).
        """
      )

      _ = leader.receive(.received(last: at(1, 9), bytes: 10), from: 2, to: leader.lastRequest)
      let nextRetransmission = (1...8).first { _ in !describeChunks(in: leader.sendHeartbeats()).isEmpty }
      try require(
        nextRetransmission == 2, .convention(.chunkPacing),
        """
        A retransmitted chunk was acknowledged immediately, and the next chunk was lost. Expected a retransmission at \
        heartbeat 2, but got \(nextRetransmission.map { "it at heartbeat \($0)" } ?? "none within eight heartbeats").
        """
      )
    }
  }
}

/// Describes each chunk in `effects` by its receiver, snapshot and offset.
private func describeChunks(in effects: [Effect]) -> [String] {
  effects.compactMap { effect in
    guard case .send(.installSnapshot(let chunk), let receiver) = effect else { return nil }
    return "\(receiver): \(chunk.snapshot.last) from byte \(chunk.offset)"
  }
  .sorted()
}
