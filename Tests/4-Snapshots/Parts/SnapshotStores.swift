import Checkers
import LabSuite
import LogReplication
import Snapshots
import Testing
import Vocabulary

/// Tests of a part: the latest snapshot, which changes together with the log (§7; Figure 13, Receiver implementation).
@Suite("The snapshot and the log")
struct SnapshotStores {
  private let data = Array(UInt8(0)..<48)
  /// The chunks of a snapshot through 1.5.
  private var chunks: [InstallSnapshot] {
    stride(from: 0, to: 48, by: 16).map { chunk($0..<($0 + 16), of: snapshot(data)) }
  }

  private func expect(
    _ outcome: InstallSnapshot.Reply.Outcome, _ expected: InstallSnapshot.Reply.Outcome, _ story: String
  ) throws {
    try require(
      outcome == expected, .installation, "\(story). Expected: \"\(expected)\". The outcome is \"\(outcome)\".")
  }

  // MARK: Snapshots of the server's own state machine

  @Test("A snapshot that is outdated, or beyond the commit index, is refused and changes nothing", .graded("§7"))
  func refusals() {
    lab.inspect {
      let base = at(1, 2)
      let cases: [(index: Index, expected: Compaction)] = [
        (0, .outdated(by: base)), (1, .outdated(by: base)), (2, .outdated(by: base)), (5, .beyondCommitted(4)),
        (9, .beyondCommitted(4)),
      ]
      for (index, expected) in noted(cases) {
        var log = Log(entries([1, 1, 1], after: 2), after: base, commitIndex: 4)
        var store = SnapshotStore(snapshot([9], through: base))
        let before = (log, store)
        let answer = store.compact(&log, through: index, data, configuration: metadata().configuration)
        try require(
          answer == expected, .compaction,
          """
          A log begins after 1.2, ends at 1.5, and is committed up to 4. The state machine returns a snapshot through \
          \(index). Expected: "\(expected)". The answer is "\(answer)".
          """)
        try require(
          log == before.0 && store == before.1, .compaction,
          """
          A snapshot through \(index) is refused. Expected: nothing changes. The \
          \(log == before.0 ? "snapshot store" : "log") does.
          """)
      }
    }
  }

  @Test("A snapshot holds the position of its last entry and the configuration as of it", .graded("§7, Figure 12"))
  func compacts() {
    lab.inspect {
      var log = Log(entries([1, 1, 2, 2]), commitIndex: 4)
      var store = SnapshotStore(nil)
      let configuration = Configuration(voters: [2, 3, 4])
      let answer = store.compact(&log, through: 3, data, configuration: configuration)
      let expected = Snapshot(SnapshotMetadata(last: at(2, 3), configuration: configuration), data: data)
      let story = "A log of the terms 1, 1, 2, 2 is committed, and the state machine returns a snapshot through 3"
      try require(
        answer == .done(through: at(2, 3)), .compaction,
        "\(story). Expected: \"\(Compaction.done(through: at(2, 3)))\". The answer is \"\(answer)\".")
      try require(
        log.base == at(2, 3), .compaction,
        "\(story). Expected: the log begins after 2.3. It begins after \(log.base).")
      try require(
        store.latest == expected, .compaction,
        """
        \(story). Expected: its 48 bytes are kept, with the position 2.3 and the configuration \(configuration). Kept: \
        \(words(for: store.latest, beside: expected)).
        """)
      _ = store.compact(&log, through: 4, [7], configuration: configuration)
      let next = Snapshot(SnapshotMetadata(last: at(2, 4), configuration: configuration), data: [7])
      try require(
        store.latest == next, .compaction,
        "\(story), and one through 4. Expected: the second is kept. Kept: \(words(for: store.latest, beside: next)).")
    }
  }

  // MARK: Snapshots of the leader

  @Test("A complete snapshot replaces a log that ends before it, or conflicts with it", .graded("Figure 13 (5–8)"))
  func replaces() {
    lab.inspect {
      for (terms, committed) in noted([([], 0), ([1, 1], 2), ([1, 1, 2, 2, 2, 2], 1)] as [([Term], Index)]) {
        var log = Log(entries(terms), commitIndex: committed)
        var store = SnapshotStore(nil)
        var effects = Effects()
        for (chunk, bytes) in noted(zip(chunks.dropLast(), [16, 32])) {
          try expect(
            store.receive(chunk, &log, into: &effects), .received(last: at(1, 5), bytes: bytes),
            "A log holds entries of the terms \(terms), and \(bytes) bytes of a snapshot through 1.5 arrive")
        }
        try require(
          store.latest == nil && effects.list.isEmpty && log.base == .origin, .installation,
          """
          A snapshot is not complete yet. Expected: none is kept, no effect, and the log begins after the origin. Got: \
          \(store.latest == nil ? "none" : "one") is kept, \(count(effects.list.count, "effect")), and the log begins \
          after \(log.base).
          """)
        let story = "A log holds entries of the terms \(terms), and a snapshot through 1.5 is complete"
        try expect(store.receive(chunks[2], &log, into: &effects), .installed(through: 5), story)
        try require(
          log == Log(after: at(1, 5)), .installation,
          """
          \(story). Expected: the log is empty after 1.5, and committed up to 5. It holds \(log.entries.map(\.term)) \
          after \(log.base), and is committed up to \(log.commitIndex).
          """)
        try require(
          store.latest == snapshot(data), .installation,
          "\(story). Expected: it is kept. Kept: \(words(for: store.latest, beside: snapshot(data))).")
        try require(
          effects.list == [.restore(snapshot(data))], .installation,
          """
          \(story). Expected: one effect, which restores it. Got: \
          \(count(effects.list.count, "effect"))\(effects.list.count == 1 ? ", another one" : "").
          """)
      }
    }
  }

  @Test(
    "A log that holds the snapshot's last entry stays, and is committed up to it", .graded("Figure 13 (6)"))
  func keeps() {
    lab.inspect {
      for committed in noted([0, 3, 5, 6]) {
        let story =
          "A log holds seven entries of term 1, committed up to \(committed), and a snapshot through 1.5 arrives"
        let all = entries([1, 1, 1, 1, 1, 1, 1])
        var log = Log(all, commitIndex: Index(UInt64(committed)))
        var store = SnapshotStore(nil)
        var effects = Effects()
        for chunk in noted(chunks) {
          try expect(store.receive(chunk, &log, into: &effects), .installed(through: 5), story)
        }
        let applied: [Effect] = committed < 5 ? (committed..<5).map { .apply(all[$0], at: Index(UInt64($0 + 1))) } : []
        try require(
          log.entries == all && log.base == .origin, .installation,
          "\(story). Expected: all of them stay. It holds \(log.entries.count) after \(log.base).")
        try require(
          log.commitIndex.place == max(5, committed), .replication,
          "\(story). Expected: commit index \(max(5, committed)). It is \(log.commitIndex).")
        try require(
          effects.list == applied, .replication,
          """
          \(story). Expected: it applies \(count(applied.count, "entry", "entries")), and nothing else. Got: \
          \(count(effects.list.count, effects.list.count == applied.count ? "other effect" : "effect")).
          """)
      }
    }
  }

  @Test("The chunks are dropped once the log is committed as far as their snapshot goes", .graded("Figure 13"))
  func fulfilled() {
    lab.inspect {
      var store = SnapshotStore(nil)
      var effects = Effects()
      var log = Log()
      for chunk in noted(chunks.dropLast()) { _ = store.receive(chunk, &log, into: &effects) }
      store.dropObsoleteChunks(in: 3, Log(entries([1, 1, 1, 1, 1]), commitIndex: 5))
      try require(
        store == SnapshotStore(nil), .installation,
        """
        32 bytes of a snapshot through 1.5 arrived, and the log is committed through 5 now. Expected: the bytes are \
        dropped. They are still there.
        """,
        advice: "When can the chunks that have arrived no longer be of use, and where are they dropped?")
      for chunk in noted(chunks) { _ = store.receive(chunk, &log, into: &effects) }
      store.dropObsoleteChunks(in: 3, log)
      try require(
        store == SnapshotStore(snapshot(data)), .installation,
        """
        A snapshot is complete. Expected: it is kept, and its chunks are dropped. \
        \(store.latest == snapshot(data) ? "They are still there" : "It is not kept as it was sent").
        """)
    }
  }

  @Test("A late chunk of an installed snapshot leaves the chunks of a newer one as they are", .graded("Figure 13"))
  func lateChunk() {
    lab.inspect {
      var store = SnapshotStore(nil)
      var (log, effects) = (Log(), Effects())
      for chunk in noted(chunks) { _ = store.receive(chunk, &log, into: &effects) }
      store.dropObsoleteChunks(in: 3, log)
      let newer = snapshot(data, through: at(1, 9))
      _ = store.receive(chunk(0..<16, of: newer), &log, into: &effects)
      try expect(
        store.receive(chunks[2], &log, into: &effects), .installed(through: 5),
        "A snapshot through 1.5 is installed, 16 bytes of one through 1.9 arrive, and then the last chunk of the first")
      store.dropObsoleteChunks(in: 3, log)
      try expect(
        store.receive(chunk(16..<48, of: newer), &log, into: &effects), .installed(through: 9),
        """
        16 bytes of a snapshot through 1.9 arrived, then a late chunk of the installed one through 1.5, and then the \
        rest of the snapshot through 1.9
        """)
    }
  }

  @Test("The chunks of a former leader are dropped", .graded("Figure 13"))
  func leaderIsGone() {
    lab.inspect {
      var store = SnapshotStore(nil)
      var (log, effects) = (Log(), Effects())
      for chunk in noted(chunks.dropLast()) { _ = store.receive(chunk, &log, into: &effects) }
      store.dropObsoleteChunks(in: 3, log)
      try expect(
        store.receive(chunks[1], &log, into: &effects), .received(last: at(1, 5), bytes: 32),
        "32 bytes of the leader of term 3 arrived, it is still term 3, and the second chunk arrives again")
      store.dropObsoleteChunks(in: 4, log)
      try require(
        store == SnapshotStore(nil), .installation,
        """
        32 bytes of a snapshot of the leader of term 3 arrived, and term 4 begins. Expected: the bytes are dropped. \
        They are still there.
        """,
        advice: "When can the chunks that have arrived no longer be of use, and where are they dropped?")
    }
  }
}
