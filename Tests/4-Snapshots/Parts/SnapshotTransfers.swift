import Checkers
import LabSuite
import LogReplication
import Snapshots
import Testing
import Vocabulary

/// Component tests for `CompactedReplication`, which manages the leader's snapshot transfers (§7).
@Suite("Snapshot transfers")
struct SnapshotTransfers {
  private let data = Array(UInt8(0)..<100)
  private var old: Snapshot { snapshot(data) }
  private var new: Snapshot { snapshot(data.reversed(), through: at(1, 9)) }

  /// The state of S1 as the leader of term 3, with a log that ends at 1.10.
  private struct Leader {
    var leadership: CompactedReplication
    var log: Log
    var snapshot: Snapshot?
    /// The number of the most recent request.
    var last = RequestNumber.zero

    /// Runs `body` on the leader's state, and returns the resulting effects.
    mutating func act(_ body: (inout CompactedReplication, inout Log, Snapshot?, inout Effects) -> Void) -> [Effect] {
      var effects = Effects()
      body(&leadership, &log, snapshot, &effects)
      for case .send(let message, _) in effects.list {
        switch message {
        case .appendEntries(let request): last = max(last, request.number)
        case .installSnapshot(let chunk): last = max(last, chunk.number)
        default: break
        }
      }
      return effects.list
    }

    mutating func heartbeat() -> [Effect] { act { $0.sendHeartbeats(from: $1, into: &$3) } }

    /// Calls `sendSnapshots`, and describes the chunks that it sends.
    mutating func look() -> [String] {
      chunks(act { $0.sendSnapshots($2, after: $1.base, into: &$3) })
    }

    /// Calls `sendSnapshots` on a leader whose followers all need the snapshot.
    mutating func startTransfers() {
      let sent = look()
      let (expected, found) = (leadership.servers, leadership.snapshotReceivers)
      checkSetup(
        found == expected && sent.count == expected.count,
        """
        The logs of \(expected) end before the leader's base, \(log.base). Expected `sendSnapshots` to start a \
        transfer and send one chunk to each, but it started transfers to \(found) and sent \
        \(count(sent.count, "chunk")).
        """)
    }

    mutating func receive(
      _ outcome: InstallSnapshot.Reply.Outcome, from follower: ServerID, to number: RequestNumber, in term: Term = 3
    ) -> [Effect] {
      let reply = InstallSnapshot.Reply(term: term, number: number, outcome: outcome)
      return act { $0.receive(reply, from: follower, &$1, in: metadata().configuration, $2, into: &$3) }
    }

    mutating func receive(
      _ outcome: AppendEntries.Reply.Outcome, from follower: ServerID, to number: RequestNumber, in term: Term = 3
    ) -> [Effect] {
      let reply = AppendEntries.Reply(term: term, number: number, outcome: outcome)
      return act { $0.receive(reply, from: follower, &$1, in: metadata().configuration, $2, into: &$3) }
    }
  }

  /// Returns a leader with the given base and no snapshot yet, which has learned each follower's last index from
  /// `ends`.
  private func leader(_ ends: [ServerID: Index], base: Index = 9) -> Leader {
    let log = Log(entries([Term](repeating: 1, count: base.distance(to: 10)), after: base), after: at(1, base))
    let replication = Replication(
      by: 1, in: 3, to: ServerSet(ends.keys), after: at(1, 10), settings: ReplicationSettings(window: 4))
    let settings = SnapshotSettings(chunkSize: 10, maxLogSize: 200)
    var leader = Leader(leadership: CompactedReplication(replication, settings: settings), log: log)
    if !ends.isEmpty { report(ends, to: &leader) }
    return leader
  }

  /// Exchanges heartbeats and replies until the leader knows the last index of each follower.
  private func report(_ ends: [ServerID: Index], to leader: inout Leader) {
    for _ in 1...4 {
      for case .send(.appendEntries(let request), let follower) in leader.heartbeat() {
        guard let end = ends[follower] else { continue }
        let isHeld = end >= request.previous.index
        let outcome: AppendEntries.Reply.Outcome =
          isHeld ? .matched(through: request.previous.index) : .conflict(at: request.previous, hint: at(1, end))
        _ = leader.receive(outcome, from: follower, to: request.number)
      }
    }
  }

  private func expect(_ found: [String], _ expected: [String], _ story: String) throws {
    func list(_ chunks: [String]) -> String { chunks.isEmpty ? "none" : chunks.joined(separator: "; ") }
    try require(
      found == expected, found.isEmpty ? .progress(.snapshotSending) : .convention(.snapshotSending),
      "\(story). Expected chunks: \(list(expected)). Actual chunks: \(list(found)).")
  }

  private func expect(receivers expected: ServerSet, _ leader: Leader, _ story: String) throws {
    let found = leader.leadership.snapshotReceivers
    try require(
      found == expected, .convention(.snapshotSending),
      "\(story). Expected transfers to \(expected), but found transfers to \(found).")
  }

  @Test("A follower whose next entry has been compacted is sent the snapshot", .graded("§7"))
  func lagging() {
    lab.inspect {
      var leader = leader([2: 3, 3: 8, 4: 9, 5: 10])
      try expect(leader.look(), [], "S2 and S3 need a snapshot, but the leader has none")
      leader.snapshot = new
      try expect(
        leader.look(), ["S2: 1.9 from byte 0", "S3: 1.9 from byte 0"],
        "The leader's base is 1.9, and the logs of S2 to S5 end at indexes 3, 8, 9 and 10")
      try expect(receivers: [2, 3], leader, "S2 and S3 were sent the first chunk")
      try expect(leader.look(), [], "`sendSnapshots` was called again during the transfers to S2 and S3")
    }
  }

  @Test("A transfer continues with the same snapshot when the leader takes a newer one", .graded("§7"))
  func newer() {
    lab.inspect {
      var leader = leader([2: 3], base: 5)
      leader.snapshot = old
      try expect(leader.look(), ["S2: 1.5 from byte 0"], "The leader's base is 1.5, and S2's log ends at index 3")
      (leader.snapshot, leader.log) = (new, Log(entries([1], after: 9), after: at(1, 9)))
      leader.leadership.setFollowers([2, 3], after: at(1, 10))
      report([3: 8], to: &leader)
      let found = leader.leadership.outgoing.map { "\($0.follower): \($0.snapshot.last)" }.sorted()
      try require(
        !found.contains("S3: 1.5"), .progress(.snapshotSending),
        "The leader's base is 1.9, but it started to send S3 a snapshot through 1.5, which cannot bring S3 up to date.")
      try expect(
        found, ["S2: 1.5", "S3: 1.9"],
        """
        While S2 was receiving the snapshot through 1.5, the leader took a snapshot through 1.9 and added S3, which \
        needs a snapshot
        """)
    }
  }

  @Test("A transfer ends when the follower no longer needs it", .graded("§7"))
  func notNeeded() {
    lab.inspect {
      var leader = leader([2: 3, 3: 8])
      leader.snapshot = new
      leader.startTransfers()
      _ = leader.receive(AppendEntries.Reply.Outcome.matched(through: 9), from: 3, to: leader.last)
      try expect(leader.look(), [], "S3 reported that its log matches through index 9")
      try expect(receivers: [2], leader, "During its transfer, S3 reported that its log matches through index 9")
      leader.leadership.setFollowers([3], after: at(1, 10))
      try expect(receivers: [], leader, "S2 was removed from the followers")
    }
  }

  @Test("A reply for another snapshot or an earlier transfer triggers no chunk", .graded("§7"))
  func oldReplies() {
    lab.inspect {
      var leader = leader([2: 3, 3: 8])
      leader.snapshot = new
      let before = leader.last
      leader.startTransfers()
      let last = leader.last
      func received(_ snapshot: LogPosition) -> InstallSnapshot.Reply.Outcome { .received(last: snapshot, bytes: 10) }
      try expect(
        chunks(leader.receive(received(at(1, 9)), from: 2, to: before)), [],
        "S2 replied to a request that was sent before its transfer started")
      try expect(
        chunks(leader.receive(received(at(1, 5)), from: 2, to: last)), [],
        "S2 is receiving the snapshot through 1.9, but acknowledged bytes of the snapshot through 1.5")
      try expect(
        chunks(leader.receive(received(at(1, 9)), from: 4, to: last)), [],
        "S4 acknowledged snapshot bytes, although no transfer to S4 is in progress")
      try expect(
        chunks(leader.receive(received(at(1, 9)), from: 2, to: last, in: 2)), [],
        "A reply from term 2 arrived in term 3")
      try expect(
        chunks(leader.receive(received(at(1, 9)), from: 2, to: last)), ["S2: 1.9 from byte 10"],
        "S2 acknowledged the first 10 bytes of its transfer")
      try expect(
        chunks(leader.receive(received(at(1, 9)), from: 2, to: last)), [], "The same reply arrived again")
    }
  }

  @Test("A reply from another term triggers no chunk", .graded("§5.1"))
  func otherTerms() {
    lab.inspect {
      for term in noted([2, 4] as [Term]) {
        var leader = leader([2: 3])
        leader.snapshot = new
        try expect(
          chunks(leader.receive(AppendEntries.Reply.Outcome.refused, from: 2, to: leader.last, in: term)), [],
          "S2 needs a snapshot, and the leader of term 3 received an AppendEntries reply from term \(term)")
        try expect(
          chunks(leader.receive(InstallSnapshot.Reply.Outcome.refused, from: 2, to: leader.last, in: term)), [],
          "S2 needs a snapshot, and the leader of term 3 received an InstallSnapshot reply from term \(term)")
      }
    }
  }

  @Test("An installed snapshot ends its transfer, and log replication resumes", .graded("§7; Figure 2, Leaders"))
  func installed() {
    lab.inspect {
      var leader = leader([2: 3, 3: 8])
      leader.snapshot = new
      leader.startTransfers()
      let older = leader.receive(InstallSnapshot.Reply.Outcome.installed(through: 5), from: 2, to: leader.last)
      try expect(
        chunks(older), [],
        "S2 is receiving the snapshot through 1.9, but reported installing an older snapshot through index 5")
      try expect(
        receivers: [2, 3], leader,
        "S2 is receiving the snapshot through 1.9, but reported installing an older snapshot through index 5")
      _ = leader.receive(InstallSnapshot.Reply.Outcome.installed(through: 9), from: 2, to: leader.last, in: 2)
      try expect(receivers: [2, 3], leader, "A reply from term 2 arrived during the transfer to S2 in term 3")
      let effects = leader.receive(InstallSnapshot.Reply.Outcome.installed(through: 9), from: 2, to: leader.last)
      try expect(receivers: [3], leader, "S2 reported installing the snapshot through 1.9")
      let match = leader.leadership.followers.first { $0.follower == 2 }?.matchIndex ?? .zero
      let isFollowed = effects.contains { effect in
        if case .send(.appendEntries(let request), 2) = effect { request.previous == at(1, 9) } else { false }
      }
      try require(
        match == 9 && isFollowed, match > 9 ? .safety(.snapshotSending) : .convention(.snapshotSending),
        """
        S2 reported installing the snapshot through 1.9. Expected the leader to set matchIndex to 9 and send the next \
        entry, but matchIndex is \(match) and the entry was \(isFollowed ? "" : "not ")sent.
        """)
    }
  }

  @Test("A follower that installs an outdated snapshot is sent the newer one", .graded("§7"))
  func installedOlder() {
    lab.inspect {
      var leader = leader([2: 3], base: 5)
      leader.snapshot = old
      leader.startTransfers()
      (leader.snapshot, leader.log) = (new, Log(entries([1], after: 9), after: at(1, 9)))
      try expect(
        chunks(leader.receive(InstallSnapshot.Reply.Outcome.installed(through: 5), from: 2, to: leader.last)),
        ["S2: 1.9 from byte 0"],
        "S2 installed the snapshot through 1.5, but the leader has since compacted its log through 1.9")
    }
  }

  @Test("Compaction is postponed for ten heartbeats after each InstallSnapshot reply", .graded("§7"))
  func delay() {
    lab.inspect {
      var fresh = leader([:])
      try expect(delay: 0, &fresh, "The server has just become leader")
      for isInstalled in noted([false, true]) {
        var leader = leader([2: 3, 3: 8])
        leader.snapshot = new
        leader.startTransfers()
        try expect(delay: 0, &leader, "S2 and S3 were sent their first chunks and have not replied")
        _ = leader.receive(.received(last: at(1, 9), bytes: 10), from: 2, to: leader.last)
        for _ in 1...8 { _ = leader.heartbeat() }
        let outcome: InstallSnapshot.Reply.Outcome =
          isInstalled ? .installed(through: 9) : .received(last: at(1, 9), bytes: 10)
        _ = leader.receive(outcome, from: 3, to: leader.last)
        try expect(delay: 10, &leader, "S3 replied \"\(outcome)\" eight heartbeats after a reply from S2")
      }
      try ExhaustiveChecks.transfers()
    } whileOpen: {
      try ExhaustiveChecks.transfers()
    }
  }

  /// Requires that compaction is postponed for exactly `delay` more heartbeats.
  private func expect(delay: Int, _ leader: inout Leader, _ story: String) throws {
    var found = 0
    while leader.leadership.delaysCompaction(of: leader.log), found < 100 {
      _ = leader.heartbeat()
      found += 1
    }
    try require(
      found == delay, .convention(.snapshotSending),
      """
      \(story). Expected compaction to be postponed for \(count(delay, "heartbeat")), but it was postponed for \
      \(found).
      """,
      advice: "Check which replies postpone compaction, and that the remaining delay is decremented on each heartbeat.")
  }

  @Test("A log that reaches the size limit is compacted even during a transfer", .graded("§7"))
  func largestLog() {
    lab.inspect {
      var leader = leader([2: 3])
      leader.snapshot = new
      leader.startTransfers()
      _ = leader.receive(.received(last: at(1, 9), bytes: 10), from: 2, to: leader.last)
      for (size, isDelayed) in noted([(199, true), (200, false), (300, false)]) {
        let half = Entry(term: 1, .command([UInt8](repeating: 0, count: 100 - 17)))
        let rest = Entry(term: 1, .command([UInt8](repeating: 0, count: size - 100 - 17)))
        let log = Log([half, rest], after: at(1, 9))
        try require(
          leader.leadership.delaysCompaction(of: log) == isDelayed, .convention(.compaction),
          """
          S2 is receiving a snapshot, `maxLogSize` is 200 bytes, and the log has \(size) bytes. Expected \
          `delaysCompaction` to return \(isDelayed), but it returned \(!isDelayed).
          """,
          advice: "At what log size should the leader stop postponing compaction?")
      }
    }
  }

  @Test("Heartbeats trigger the retransmission of an unacknowledged chunk", .graded("§5.1: RPCs are retried"))
  func retries() {
    lab.inspect {
      var leader = leader([2: 3])
      leader.snapshot = new
      leader.startTransfers()
      let repeated = (1...8).filter { _ in !chunks(leader.heartbeat()).isEmpty }
      try require(
        repeated == [2, 4, 8], repeated.isEmpty ? .progress(.chunkPacing) : .convention(.chunkPacing),
        """
        A chunk got no reply for eight heartbeats. Expected retransmissions at heartbeats [2, 4, 8], but got them at \
        \(repeated).
        """
      )
      _ = leader.receive(.received(last: at(1, 9), bytes: 10), from: 2, to: leader.last)
      let next = (1...8).first { _ in !chunks(leader.heartbeat()).isEmpty }
      try require(
        next == 2, .convention(.chunkPacing),
        """
        A retransmitted chunk was acknowledged immediately, and the next chunk was lost. Expected a retransmission at \
        heartbeat 2, but got \(next.map { "it at heartbeat \($0)" } ?? "none within eight heartbeats").
        """
      )
    }
  }
}

/// Describes each chunk in `effects` by its receiver, snapshot and offset.
private func chunks(_ effects: [Effect]) -> [String] {
  effects.compactMap { effect in
    guard case .send(.installSnapshot(let chunk), let receiver) = effect else { return nil }
    return "\(receiver): \(chunk.snapshot.last) from byte \(chunk.offset)"
  }
  .sorted()
}
