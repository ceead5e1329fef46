import Checkers
import LabSuite
import LogReplication
import Snapshots
import Testing
import Vocabulary

/// Component tests for `SnapshotStore`, which updates the snapshot and the log together (§7, Figure 13). `at(2, 5)` is
/// the log position with term 2 and index 5, written 2.5. By default, a snapshot ends at 1.5, and a chunk is from term
/// 3.
@Suite("Snapshot store")
struct SnapshotStores {
  private let data = Array(UInt8(0)..<48)
  /// The chunks of a snapshot through 1.5.
  private var chunks: [InstallSnapshot] {
    stride(from: 0, to: 48, by: 16).map { chunk($0..<($0 + 16), of: snapshot(data)) }
  }

  /// Requires the expected outcome. Acknowledging more than both that outcome and the `committed` index is unsafe.
  private func expect(
    _ outcome: InstallSnapshot.Reply.Outcome, _ expected: InstallSnapshot.Reply.Outcome, _ context: String,
    committed: Index = .zero
  ) throws {
    func installedIndex(of outcome: InstallSnapshot.Reply.Outcome) -> Index {
      if case .installed(let index) = outcome { index } else { .zero }
    }
    // Committed entries always match the leader's.
    let acknowledgesTooMuch = installedIndex(of: outcome) > max(installedIndex(of: expected), committed)
    try require(
      outcome == expected, acknowledgesTooMuch ? .safety(.installation) : .convention(.installation),
      "\(context). Expected the outcome \"\(expected)\", but got \"\(outcome)\".")
  }

  // MARK: Local snapshots

  @Test("A snapshot that is outdated or beyond the commit index is refused and changes nothing", .graded("§7"))
  func refusals() {
    lab.inspect {
      let base = at(1, 2)
      let cases: [(index: Index, expected: Compaction)] = [
        (0, .outdated(by: base)), (1, .outdated(by: base)), (2, .outdated(by: base)), (5, .beyondCommitted(4)),
        (9, .beyondCommitted(4)),
      ]
      for (index, expected) in tracked(cases) {
        var log = Log(entries([1, 1, 1], after: 2), after: base, commitIndex: 4)
        var store = SnapshotStore(snapshot([9], through: base))
        let originalLog = log
        let originalStore = store

        let result = store.compact(&log, through: index, data, configuration: metadata().configuration)
        try require(
          result == expected, .convention(.compaction),
          """
          A log has base 1.2, ends at 1.5, and is committed through index 4. Expected compaction through index \
          \(index) to return "\(expected)", but got "\(result)".
          """)
        try require(
          log == originalLog && store == originalStore, .convention(.compaction),
          """
          Expected the refused snapshot through index \(index) to change nothing, but the \
          \(log == originalLog ? "snapshot store" : "log") changed.
          """)
      }
    }
  }

  @Test("A snapshot records the position of its last entry and the configuration", .graded("§7, Figure 12"))
  func compacts() {
    lab.inspect {
      var log = Log(entries([1, 1, 2, 2]), commitIndex: 4)
      var store = SnapshotStore(nil)
      let configuration = Configuration(voters: [2, 3, 4])

      let result = store.compact(&log, through: 3, data, configuration: configuration)
      let expected = Snapshot(SnapshotMetadata(last: at(2, 3), configuration: configuration), data: data)
      let context = "A committed log with terms [1, 1, 2, 2] was compacted through index 3"
      try require(
        result == .done(through: at(2, 3)), .convention(.compaction),
        "\(context). Expected \"\(Compaction.done(through: at(2, 3)))\", but got \"\(result)\".")
      try require(
        log.base == at(2, 3), .convention(.compaction),
        "\(context). Expected base 2.3, but got \(log.base).")
      let hasNoVoters = store.latest?.metadata.configuration.voters.isEmpty ?? true
      try require(
        store.latest == expected, hasNoVoters ? .progress(.compaction) : .safety(.compaction),
        """
        \(context). Expected the store to keep the 48-byte snapshot with position 2.3 and configuration \
        \(configuration), but it has \(summary(for: store.latest, comparedWith: expected)).
        """)

      _ = store.compact(&log, through: 4, [7], configuration: configuration)
      let secondSnapshot = Snapshot(SnapshotMetadata(last: at(2, 4), configuration: configuration), data: [7])
      try require(
        store.latest == secondSnapshot,
        store.latest?.last == secondSnapshot.last ? .safety(.compaction) : .progress(.compaction),
        """
        \(context), and then through index 4. Expected the store to keep the second snapshot, but it has \
        \(summary(for: store.latest, comparedWith: secondSnapshot)).
        """)
    }
  }

  // MARK: Snapshots from the leader

  /// Delivers all the chunks to a server whose log is empty.
  private func install(in store: inout SnapshotStore, _ log: inout Log, into effects: inout Effects) {
    for chunk in tracked(chunks) { _ = store.receive(chunk, &log, into: &effects) }
    let context = "A server with an empty log received all chunks of a snapshot through 1.5"
    checkSetup(log.base == at(1, 5), "\(context). Expected base 1.5 after `receive`, but got \(log.base).")
    checkSetup(
      store.latest == snapshot(data),
      "\(context). Expected `receive` to keep it, but the store has "
        + "\(summary(for: store.latest, comparedWith: snapshot(data)))."
    )
  }

  @Test("A complete snapshot replaces a log that is shorter or conflicts with it", .graded("Figure 13 (5–8)"))
  func replaces() {
    lab.inspect {
      for (terms, committed) in tracked([([], 0), ([1, 1], 2), ([1, 1, 2, 2, 2, 2], 1)] as [([Term], Index)]) {
        var log = Log(entries(terms), commitIndex: committed)
        var store = SnapshotStore(nil)
        var effects = Effects()

        for (chunk, bytes) in tracked(zip(chunks.dropLast(), [16, 32])) {
          try expect(
            store.receive(chunk, &log, into: &effects), .received(last: at(1, 5), bytes: bytes),
            "A server with log terms \(terms) received \(bytes) bytes of a snapshot through 1.5")
        }
        try require(
          store.latest == nil && effects.list.isEmpty && log.base == .origin, .convention(.installation),
          """
          Expected an incomplete snapshot to change nothing, but got \(store.latest == nil ? "no" : "a") stored \
          snapshot, \(count(effects.list.count, "effect")), and a log with base \(log.base).
          """)

        let context = "A server with log terms \(terms) received a complete snapshot through 1.5"
        try expect(store.receive(chunks[2], &log, into: &effects), .installed(through: 5), context)
        try require(
          log == Log(after: at(1, 5)),
          log.last == at(1, 5) && log.commitIndex <= 5 ? .convention(.installation) : .safety(.installation),
          """
          \(context). Expected an empty log with base 1.5 and commit index 5, but got terms \
          \(log.entries.map(\.term)), base \(log.base) and commit index \(log.commitIndex).
          """)
        try require(
          store.latest == snapshot(data), store.latest == nil ? .progress(.installation) : .safety(.installation),
          """
          \(context). Expected the store to keep it, but the store has \
          \(summary(for: store.latest, comparedWith: snapshot(data))).
          """)
        try require(
          effects.list == [.restore(snapshot(data))],
          effects.list.contains(.restore(snapshot(data))) ? .convention(.installation) : .safety(.installation),
          """
          \(context). Expected exactly one effect, which restores the snapshot, but got \
          \(effects.list.count == 1 ? "a different effect" : count(effects.list.count, "effect")).
          """)
      }
    }
  }

  @Test(
    "A log that contains the snapshot's last entry is kept and committed through it", .graded("Figure 13 (6)"))
  func keeps() {
    lab.inspect {
      for committed in tracked([0, 3, 5, 6]) {
        let context =
          "A server with seven entries from term 1 and commit index \(committed) received a snapshot through 1.5"
        let allEntries = entries([1, 1, 1, 1, 1, 1, 1])
        var log = Log(allEntries, commitIndex: Index(UInt64(committed)))
        var store = SnapshotStore(nil)
        var effects = Effects()
        for chunk in tracked(chunks) {
          let outcome = store.receive(chunk, &log, into: &effects)
          try expect(outcome, .installed(through: 5), context, committed: Index(UInt64(committed)))
        }

        let newlyCommitted = min(committed, 5)..<5
        let expectedEffects: [Effect] = newlyCommitted.map { .apply(allEntries[$0], at: Index(UInt64($0 + 1))) }
        try require(
          log.entries == allEntries && log.base == .origin,
          log.last == at(1, 7) ? .convention(.installation) : .safety(.installation),
          "\(context). Expected it to keep all seven entries, but it has \(log.entries.count) after base \(log.base).")
        try require(
          log.commitIndex.intValue == max(5, committed),
          log.commitIndex.intValue > max(5, committed) ? .safety(.replication) : .convention(.replication),
          "\(context). Expected commit index \(max(5, committed)), but got \(log.commitIndex).")
        try require(
          effects.list == expectedEffects, .convention(.replication),
          """
          \(context). Expected it to apply \(count(expectedEffects.count, "entry", "entries")) and do nothing else, \
          but got \
          \(count(effects.list.count, effects.list.count == expectedEffects.count ? "different effect" : "effect")).
          """)
      }

      // A delayed AppendEntries can fill the log in the middle of a transfer.
      for received in tracked(1..<chunks.count) {
        var store = SnapshotStore(nil)
        var effects = Effects()
        var emptyLog = Log()
        var log = Log(entries([1, 1, 1, 1, 1, 1, 1]))
        for chunk in chunks.prefix(received) { _ = store.receive(chunk, &emptyLog, into: &effects) }
        for chunk in chunks.dropFirst(received) { _ = store.receive(chunk, &log, into: &effects) }
        try require(
          log.last == at(1, 7), .safety(.installation),
          """
          A server received \(count(received, "chunk")) of a snapshot through 1.5, then the entries through 1.7, and \
          then the other chunks. Expected it to keep those entries, but its log ends at \(log.last).
          """)
      }
    }
  }

  @Test("Buffered chunks are dropped once the commit index reaches their snapshot's last index", .graded("Figure 13"))
  func fulfilled() {
    lab.inspect {
      var store = SnapshotStore(nil)
      var effects = Effects()
      var log = Log()
      for chunk in tracked(chunks.dropLast()) { _ = store.receive(chunk, &log, into: &effects) }

      // The server is still in term 3, but its log has caught up.
      store.dropObsoleteChunks(in: 3, Log(entries([1, 1, 1, 1, 1]), commitIndex: 5))
      try require(
        store == SnapshotStore(nil), .convention(.installation),
        """
        The log was committed through index 5 after 32 bytes of a snapshot through 1.5 had arrived. Expected the store \
        to drop those bytes, but it kept them.
        """,
        advice: "Drop a partial snapshot as soon as it can no longer be completed or is no longer needed.")

      install(in: &store, &log, into: &effects)
      store.dropObsoleteChunks(in: 3, log)
      try require(
        store == SnapshotStore(snapshot(data)), .convention(.installation),
        """
        Expected the store to keep a completed snapshot and drop its chunks, but \
        \(store.latest == snapshot(data) ? "the chunks are still buffered" : "the snapshot is missing or differs").
        """)
    }
  }

  @Test("A late chunk of an installed snapshot does not disturb a newer transfer", .graded("Figure 13"))
  func lateChunk() {
    lab.inspect {
      var store = SnapshotStore(nil)
      var log = Log()
      var effects = Effects()
      install(in: &store, &log, into: &effects)
      store.dropObsoleteChunks(in: 3, log)

      let newer = snapshot(data, through: at(1, 9))
      _ = store.receive(chunk(0..<16, of: newer), &log, into: &effects)
      try expect(
        store.receive(chunks[2], &log, into: &effects), .installed(through: 5),
        "During the transfer of a snapshot through 1.9, a late chunk of the installed snapshot through 1.5 arrived")
      store.dropObsoleteChunks(in: 3, log)
      try expect(
        store.receive(chunk(16..<48, of: newer), &log, into: &effects), .installed(through: 9),
        """
        All chunks of a snapshot through 1.9 arrived, interrupted by a late chunk of the installed snapshot through \
        1.5
        """)
    }
  }

  @Test("Chunks from a former leader are dropped", .graded("Figure 13"))
  func leaderIsGone() {
    lab.inspect {
      var store = SnapshotStore(nil)
      var log = Log()
      var effects = Effects()
      for chunk in tracked(chunks.dropLast()) { _ = store.receive(chunk, &log, into: &effects) }

      store.dropObsoleteChunks(in: 3, log)
      try expect(
        store.receive(chunks[1], &log, into: &effects), .received(last: at(1, 5), bytes: 32),
        "The second 16-byte chunk arrived twice within term 3")

      store.dropObsoleteChunks(in: 4, log)
      try require(
        store == SnapshotStore(nil), .convention(.installation),
        """
        Term 4 began after 32 bytes of a snapshot had arrived in term 3. Expected the store to drop those bytes, but \
        it kept them.
        """,
        advice: "Drop a partial snapshot as soon as it can no longer be completed or is no longer needed.")
      try ExhaustiveChecks.store()
    } whileOpen: {
      try ExhaustiveChecks.store()
    }
  }
}
