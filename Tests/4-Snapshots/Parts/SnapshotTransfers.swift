import Checkers
import LabSuite
import LogReplication
import Snapshots
import Testing
import Vocabulary

/// Tests of a part: the snapshots that a leader sends, each at its follower's pace (§7).
@Suite("Followers that are too far behind")
struct SnapshotTransfers {
  private let data = Array(UInt8(0)..<100)
  private var old: Snapshot { snapshot(data) }
  private var new: Snapshot { snapshot(data.reversed(), through: at(1, 9)) }

  /// A leadership of S1 in term 3, whose log ends at 1.10, and what it has sent.
  private struct Leader {
    var leadership: CompactedReplication
    var log: Log
    var snapshot: Snapshot?
    /// The number of the last request.
    var last = RequestNumber.zero

    /// Lets the leadership do something, and returns the effects.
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

    /// Looks which followers need a snapshot.
    mutating func look() -> [String] {
      chunks(act { $0.sendSnapshots($2, after: $1.base, into: &$3) })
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

  /// A leader whose log begins after `base`, and which has no snapshot yet. These followers report where their logs
  /// end, until the leader knows.
  private func leader(_ ends: [ServerID: Index], base: Index = 9) -> Leader {
    let log = Log(entries([Term](repeating: 1, count: base.distance(to: 10)), after: base), after: at(1, base))
    let replication = Replication(
      by: 1, in: 3, to: ServerSet(ends.keys), after: at(1, 10), settings: ReplicationSettings(window: 4))
    let settings = SnapshotSettings(chunkSize: 10, largestLog: 200)
    var leader = Leader(leadership: CompactedReplication(replication, settings: settings), log: log)
    if !ends.isEmpty { report(ends, to: &leader) }
    return leader
  }

  /// Lets followers reply to heartbeats until the leader knows where their logs end.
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
    func list(_ chunks: [String]) -> String { chunks.isEmpty ? "no chunk" : chunks.joined(separator: "; ") }
    try require(
      found == expected, .snapshotSending, "\(story). Expected: \(list(expected)). Sent: \(list(found)).")
  }

  private func expect(receivers expected: ServerSet, _ leader: Leader, _ story: String) throws {
    let found = leader.leadership.snapshotReceivers
    try require(
      found == expected, .snapshotSending,
      "\(story). Expected: a snapshot is being sent to \(expected). It is to \(found).")
  }

  @Test("A follower whose next entry the log no longer holds is sent the snapshot", .graded("§7"))
  func lagging() {
    lab.inspect {
      var leader = leader([2: 3, 3: 8, 4: 9, 5: 10])
      try expect(leader.look(), [], "S2 and S3 need a snapshot, and there is none")
      leader.snapshot = new
      try expect(
        leader.look(), ["S2: 1.9 from byte 0", "S3: 1.9 from byte 0"],
        "The log begins after 1.9, and the logs of S2 to S5 end at 3, 8, 9 and 10")
      try expect(receivers: [2, 3], leader, "S2 and S3 were sent the first chunk")
      try expect(leader.look(), [], "S2 and S3 are being sent the snapshot, and the leader looks again")
    }
  }

  @Test("A transfer keeps its snapshot when the leader takes a newer one", .graded("§7"))
  func newer() {
    lab.inspect {
      var leader = leader([2: 3], base: 5)
      leader.snapshot = old
      try expect(leader.look(), ["S2: 1.5 from byte 0"], "The log begins after 1.5, and S2's log ends at 3")
      (leader.snapshot, leader.log) = (new, Log(entries([1], after: 9), after: at(1, 9)))
      leader.leadership.setFollowers([2, 3], after: at(1, 10))
      report([3: 8], to: &leader)
      let found = leader.leadership.outgoing.map { "\($0.follower): \($0.snapshot.last)" }
      try expect(
        found, ["S2: 1.5", "S3: 1.9"],
        "S2 is being sent the snapshot through 1.5. The leader takes one through 1.9, which S3 needs too")
    }
  }

  @Test("A transfer ends when the follower does not need it any more", .graded("§7"))
  func notNeeded() {
    lab.inspect {
      var leader = leader([2: 3, 3: 8])
      leader.snapshot = new
      _ = leader.look()
      _ = leader.receive(AppendEntries.Reply.Outcome.matched(through: 9), from: 3, to: leader.last)
      try expect(leader.look(), [], "S3's log turns out to match up to 9")
      try expect(receivers: [2], leader, "S3 was being sent a snapshot, and its log turns out to match up to 9")
      leader.leadership.setFollowers([3], after: at(1, 10))
      try expect(receivers: [], leader, "S2 is not replicated to any more")
    }
  }

  @Test("A reply about another snapshot, or to an earlier request, sends nothing", .graded("§7"))
  func oldReplies() {
    lab.inspect {
      var leader = leader([2: 3, 3: 8])
      leader.snapshot = new
      let before = leader.last
      _ = leader.look()
      let last = leader.last
      func received(_ snapshot: LogPosition) -> InstallSnapshot.Reply.Outcome { .received(last: snapshot, bytes: 10) }
      try expect(
        chunks(leader.receive(received(at(1, 9)), from: 2, to: before)), [],
        "S2 replies to a request that was sent before its transfer began")
      try expect(
        chunks(leader.receive(received(at(1, 5)), from: 2, to: last)), [],
        "S2 reports bytes of a snapshot through 1.5, and is being sent one through 1.9")
      try expect(
        chunks(leader.receive(received(at(1, 9)), from: 4, to: last)), [],
        "S4, which is sent no snapshot, reports bytes of one")
      try expect(
        chunks(leader.receive(received(at(1, 9)), from: 2, to: last, in: 2)), [], "A reply of term 2 arrives in term 3")
      try expect(
        chunks(leader.receive(received(at(1, 9)), from: 2, to: last)), ["S2: 1.9 from byte 10"],
        "S2 reports the first 10 bytes of the snapshot that it is being sent")
      try expect(
        chunks(leader.receive(received(at(1, 9)), from: 2, to: last)), [], "The same reply arrives again")
    }
  }

  @Test("A reply of another term sends nothing: this leadership is over", .graded("§5.1"))
  func otherTerms() {
    lab.inspect {
      for term in noted([2, 4] as [Term]) {
        var leader = leader([2: 3])
        leader.snapshot = new
        try expect(
          chunks(leader.receive(AppendEntries.Reply.Outcome.refused, from: 2, to: leader.last, in: term)), [],
          "S1 leads term 3, S2 needs a snapshot, and an AppendEntries reply of term \(term) arrives")
        try expect(
          chunks(leader.receive(InstallSnapshot.Reply.Outcome.refused, from: 2, to: leader.last, in: term)), [],
          "S1 leads term 3, S2 needs a snapshot, and an InstallSnapshot reply of term \(term) arrives")
      }
    }
  }

  @Test("An installed snapshot ends its transfer, and the log takes over", .graded("§7; Figure 2, Leaders"))
  func installed() {
    lab.inspect {
      var leader = leader([2: 3, 3: 8])
      leader.snapshot = new
      _ = leader.look()
      let older = leader.receive(InstallSnapshot.Reply.Outcome.installed(through: 5), from: 2, to: leader.last)
      try expect(
        chunks(older), [],
        "S2 is being sent the snapshot through 1.9, and reports that it installed an older one, through 5")
      try expect(
        receivers: [2, 3], leader,
        "S2 is being sent the snapshot through 1.9, and reports that it installed an older one, through 5")
      _ = leader.receive(InstallSnapshot.Reply.Outcome.installed(through: 9), from: 2, to: leader.last, in: 2)
      try expect(receivers: [2, 3], leader, "S2 is being sent the snapshot through 1.9, and a reply of term 2 arrives")
      let effects = leader.receive(InstallSnapshot.Reply.Outcome.installed(through: 9), from: 2, to: leader.last)
      try expect(receivers: [3], leader, "S2 reports that it installed the snapshot through 1.9")
      let match = leader.leadership.followers.first { $0.follower == 2 }?.matchIndex ?? .zero
      let isFollowed = effects.contains { effect in
        if case .send(.appendEntries(let request), 2) = effect { request.previous == at(1, 9) } else { false }
      }
      try require(
        match == 9 && isFollowed, .snapshotSending,
        """
        S2 reports that it installed the snapshot through 1.9. Expected: matchIndex 9, and the entry after it is sent. \
        matchIndex is \(match), and it is \(isFollowed ? "" : "not ")sent.
        """)
    }
  }

  @Test("After an older snapshot is installed the newer one is sent", .graded("§7"))
  func installedOlder() {
    lab.inspect {
      var leader = leader([2: 3], base: 5)
      leader.snapshot = old
      _ = leader.look()
      (leader.snapshot, leader.log) = (new, Log(entries([1], after: 9), after: at(1, 9)))
      try expect(
        chunks(leader.receive(InstallSnapshot.Reply.Outcome.installed(through: 5), from: 2, to: leader.last)),
        ["S2: 1.9 from byte 0"],
        "S2 installed the snapshot through 1.5, and meanwhile the leader's log begins after 1.9")
    }
  }

  @Test("Compaction waits while a follower receives a snapshot, and a while longer", .graded("§7"))
  func delay() {
    lab.inspect {
      var fresh = leader([:])
      try expect(delay: 0, &fresh, "A leadership begins")
      for isInstalled in noted([false, true]) {
        var leader = leader([2: 3, 3: 8])
        leader.snapshot = new
        _ = leader.look()
        try expect(delay: 0, &leader, "The log begins after 1.9, and S2 and S3 were sent the first chunk")
        _ = leader.receive(.received(last: at(1, 9), bytes: 10), from: 2, to: leader.last)
        for _ in 1...8 { _ = leader.heartbeat() }
        let outcome: InstallSnapshot.Reply.Outcome =
          isInstalled ? .installed(through: 9) : .received(last: at(1, 9), bytes: 10)
        _ = leader.receive(outcome, from: 3, to: leader.last)
        try expect(delay: 10, &leader, "Eight heartbeats after a reply of S2, S3 reports \"\(outcome)\"")
      }
    }
  }

  /// Fails unless compaction waits for so many heartbeats from now.
  private func expect(delay: Int, _ leader: inout Leader, _ story: String) throws {
    var found = 0
    while leader.leadership.delaysCompaction(of: leader.log), found < 100 {
      _ = leader.heartbeat()
      found += 1
    }
    try require(
      found == delay, .snapshotSending,
      "\(story). Expected: compaction waits for \(count(delay, "heartbeat")). It waits for \(found).",
      advice: "Which replies make compaction wait, and where are the heartbeats since then counted?")
  }

  @Test("A log that is too large is compacted all the same", .graded("§7"))
  func largestLog() {
    lab.inspect {
      var leader = leader([2: 3])
      leader.snapshot = new
      _ = leader.look()
      _ = leader.receive(.received(last: at(1, 9), bytes: 10), from: 2, to: leader.last)
      for (size, isDelayed) in noted([(199, true), (200, false), (300, false)]) {
        let half = Entry(term: 1, .command([UInt8](repeating: 0, count: 100 - 17)))
        let rest = Entry(term: 1, .command([UInt8](repeating: 0, count: size - 100 - 17)))
        let log = Log([half, rest], after: at(1, 9))
        try require(
          leader.leadership.delaysCompaction(of: log) == isDelayed, .compaction,
          """
          S2 is receiving a snapshot, and the largest log has 200 bytes. The log has \(size). Expected: \
          compaction \(isDelayed ? "waits" : "does not wait"). It \(isDelayed ? "does not" : "does").
          """,
          advice: "From which size of the log on does compaction wait for no follower?")
      }
    }
  }

  @Test("A chunk that seems lost is sent again with the heartbeats", .graded("§5.1: RPCs are retried"))
  func retries() {
    lab.inspect {
      var leader = leader([2: 3])
      leader.snapshot = new
      _ = leader.look()
      let repeated = (1...8).filter { _ in !chunks(leader.heartbeat()).isEmpty }
      try require(
        repeated == [2, 4, 8], .chunkPacing,
        """
        A chunk has no reply. Expected: it is sent again with the heartbeats [2, 4, 8] of eight. It is with \
        \(repeated).
        """
      )
      _ = leader.receive(.received(last: at(1, 9), bytes: 10), from: 2, to: leader.last)
      let next = (1...8).first { _ in !chunks(leader.heartbeat()).isEmpty }
      try require(
        next == 2, .chunkPacing,
        """
        The reply to the last of these requests arrives at once, and the next chunk is lost. Expected: that chunk is \
        sent again with the second heartbeat. It is with \(next.map { "number \($0)" } ?? "none of eight").
        """
      )
    }
  }
}

/// The chunks among some effects: to which server, of which snapshot, from which byte on.
private func chunks(_ effects: [Effect]) -> [String] {
  effects.compactMap { effect in
    guard case .send(.installSnapshot(let chunk), let receiver) = effect else { return nil }
    return "\(receiver): \(chunk.snapshot.last) from byte \(chunk.offset)"
  }
}
