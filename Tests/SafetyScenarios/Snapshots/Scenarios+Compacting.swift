import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Lesson 4's scenarios for a compacted log.
extension Scenarios where Server: CompactedLog {
  /// A snapshot that is outdated is refused. A host may deliver snapshots late and out of order.
  package func outdatedCompactions() {
    examineCompactions([
      (3, .done(through: at(1, 3)), 3), (2, .outdated(by: at(1, 3)), 3), (3, .outdated(by: at(1, 3)), 3),
      (0, .outdated(by: at(1, 3)), 3), (4, .done(through: at(1, 4)), 4),
    ])
  }

  /// S2's slow state machine returns a snapshot only after S2 has installed a newer one. S2 then restarts.
  package func overtakenSnapshot() {
    let settings = Settings(snapshots: SnapshotSettings(interval: 40, maxLogSize: 0))
    lab.examine(servers: 3, settings: settings, link: .fifo) { cluster in
      cluster.world { $0.setApplyTime(.milliseconds(10) ... .milliseconds(10), of: 2) }
      try cluster.startTerm(of: 1, with: [2])
      try cluster.accept(command("a", size: 160), by: 1)
      try cluster.replicate(from: 1, to: [2, 3], expecting: "S2 to commit index 2") { $0.commitIndex(2) == 2 }
      try cluster.accept(command("b", size: 160), by: 1)
      try cluster.commitLog(of: 1, with: [3])
      cluster.dropAll()
      try cluster.compact(1)
      try cluster.replicate(from: 1, to: [2])
      try cluster.run(for: .milliseconds(100))
      try cluster.restart(2)
      try cluster.commit(command("c"))
    }
  }

  /// S2 gets a delayed snapshot after it has acknowledged a later entry. It may have installed another one before.
  package func snapshotBehindLog() {
    // With large commands, the leader does not postpone its compaction for S2.
    let settings = Settings(snapshots: SnapshotSettings(interval: nil, maxLogSize: 0))
    for hasInstalled in [false, true] {
      lab.examine(servers: 3, settings: settings, link: .fifo) { cluster in
        try cluster.startTerm(of: 1, with: [3])
        try cluster.commitLog(of: 1, with: [3])
        if hasInstalled {
          cluster.dropAll()
          try cluster.compact(1)
        }
        try cluster.commitLog(of: 1, with: [2, 3])
        cluster.dropAll()
        for letter in ["a", "b"] {
          try cluster.accept(command(letter, size: 160), by: 1)
          try cluster.fire(.heartbeat, of: 1)
        }
        let requests = cluster.interceptAll(.appendEntries, from: 1, to: 2)
        // S1 commits and compacts only "a".
        try cluster.exchange(.appendEntries, from: 1, to: 3)
        cluster.dropAll()
        try cluster.compact(1)
        try cluster.beginSnapshotTransfer(from: 1, to: 2)
        let chunk = try cluster.intercept(.installSnapshot, from: 1, to: 2)
        for request in requests { try cluster.deliver(request) }
        try cluster.deliverAll(.appendEntriesReply)
        try cluster.deliver(chunk)
      }
    }
  }

  /// A snapshot beyond the commit index is refused, although no correct host delivers one.
  package func uncommittedCompactions() {
    examineCompactions([(3, .done(through: at(1, 3)), 3), (5, .beyondCommitted(4), 3), (9, .beyondCommitted(4), 3)])
  }

  /// Passes snapshots to a leader whose log ends at 1.5 and is committed through index 4. Each case has a snapshot's
  /// last index, the expected answer, and the expected base afterward.
  private func examineCompactions(_ cases: [(index: Index, answer: Compaction, base: Index)]) {
    lab.examine(servers: 3, settings: manualSnapshots, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      for letter in ["a", "b", "c"] { try cluster.commit(command(letter)) }
      cluster.partition([1], from: [2, 3])
      try cluster.accept(command("open"), by: 1)
      guard var server = cluster.simulation.server(1) else { return }

      // The settings disable automatic snapshots. A server that has taken one anyway is not unsafe.
      let initialSnapshot = server.persistent.snapshot
      for (index, expected, base) in cases {
        let (answer, _) = server.compact(through: index, [UInt8(index.intValue)])
        let saved = server.persistent.snapshot
        try require(
          saved.map { $0 == initialSnapshot || $0.data == [UInt8(clamping: $0.last.index.intValue)] } ?? true,
          .safety(.compaction),
          """
          S1 was given a snapshot through index \(index). Expected its saved snapshot, which ends at \
          \(saved?.last ?? .origin), to have the data that S1 was given for that position, but it has other data.
          """)
        try lab.enforcing(.compaction).conventions.require(
          answer == expected && server.base.index == base, .convention(.compaction),
          """
          S1's log ends at 1.5 and is committed through index 4. Expected compaction through index \(index) to return \
          "\(expected)" and leave the base at index \(base), but it returned "\(answer)" and the base is \
          \(server.base).
          """)
      }
    }
  }

  /// Runs a scenario in which the test acts as S1 and S3. The follower S2 has received entries 1.1 to 1.6, committed
  /// the first five, and compacted the first three.
  private func examineCompactedFollower(_ scenario: @escaping (inout CheckedCluster<Server>) throws -> Void) {
    lab.examine(servers: 3, absent: [1, 2, 3], settings: manualSnapshots) { cluster in
      try cluster.start(2)
      try cluster.send(entries([1, 1, 1]), committed: 3, to: 2)
      try cluster.compact(2)
      try cluster.send(entries([1, 1, 1], after: 3), after: at(1, 3), committed: 5, to: 2)
      try cluster.expect(2, base: at(1, 3), holding: [1, 1, 1], after: "S2 compacted its log through index 3")
      try scenario(&cluster)
    }
  }

  /// AppendEntries succeeds and removes nothing whether it starts before, at or after the base.
  package func entriesBeforeBase() {
    examineCompactedFollower { cluster in
      try cluster.send(entries([1, 1, 1, 1, 1, 1]), committed: 5, to: 2)
      try cluster.expect(2, base: at(1, 3), holding: [1, 1, 1], after: "S2 received each of its entries again")

      for previous in Index(0)...6 {
        for number in 0...(6 - previous.intValue) {
          let batch = entries([Term](repeating: 1, count: number), after: previous)
          let position = previous == .zero ? .origin : at(1, previous)
          let request = cluster.appendRequest(batch, after: position, term: 1, committed: 5, number: 7)
          let reply = try cluster.inject(request, from: 1, to: 2).appendEntriesReply
          let outcome = reply?.outcome

          // Committed entries always match, so the reply may also report the base or the commit index.
          let end = previous.advanced(by: number)
          let expected = AppendEntries.Reply.Outcome.matched(through: end)
          let alternatives = [3, 5].filter { $0 > end }.map { AppendEntries.Reply.Outcome.matched(through: $0) }
          let entryCount = count(number, "entry", "entries")
          let context = "S2, whose log has base 1.3 and ends at 1.6, received \(entryCount) after \(position)"
          try require(
            outcome == expected || alternatives.contains { outcome == $0 }, .convention(.compaction),
            "\(context). Expected the reply \"\(expected)\", but got \"\(outcome?.description ?? "none")\".",
            advice: """
              Check how you look up the previous position. Entries through the base are committed, so they always match.
              """)
          try cluster.conventions.require(
            reply?.number == 7, .convention(.requestNumbers),
            "\(context). Expected the reply to echo request number 7, but got \(reply?.number ?? .zero).")
          try cluster.expect(2, base: at(1, 3), holding: [1, 1, 1], after: context)
        }
      }
    }
  }

  /// AppendEntries that ends before the base commits nothing after the base.
  package func commitBeforeBase() {
    lab.examine(servers: 3, absent: [1, 2, 3], settings: manualSnapshots) { cluster in
      try cluster.start(2)
      try cluster.send(entries([1, 1, 1]), committed: 3, to: 2)
      try cluster.compact(2)
      // These two entries are uncommitted, so a later leader may replace them.
      try cluster.send(entries([1, 1], after: 3), after: at(1, 3), to: 2)
      let request = cluster.appendRequest(entries([1], after: 1), after: at(1, 1), term: 2, committed: 5)
      try cluster.inject(request, from: 3, to: 2)
      try require(
        cluster.commitIndex(2) <= 3, .convention(.stateMachineSafety),
        """
        S2's log has base 1.3 and ends at 1.5. S3, the leader of term 2, sent entry 1.2 with commit index 5. Expected \
        S2's commit index to stay at 3, because its entries 4 and 5 may differ from S3's, but it is \
        \(cluster.commitIndex(2)).
        """)
    }
  }

  /// AppendEntries that spans the base stores the entries after the base.
  package func entriesAcrossBase() {
    lateConflictAfterCompaction()
    examineCompactedFollower { cluster in
      let request = cluster.appendRequest(entries([1, 1, 1, 1, 2], after: 1), after: at(1, 1), term: 2, committed: 6)
      try cluster.inject(request, from: 1, to: 2)
      try require(
        cluster.retainedTerms(2) == [1, 1, 2], .convention(.compaction),
        """
        S2's log has base 1.3, and it received entries 2 to 6, the last one from term 2. Expected the entries after \
        the base to have terms [1, 1, 2], but they have terms \(cluster.retainedTerms(2)).
        """)
      try require(
        cluster.commitIndex(2) == 6, .progress(.replication),
        """
        S2 received entries 2 to 6 with commit index 6. Expected its commit index to be 6, but it is \
        \(cluster.commitIndex(2)).
        """)

      try cluster.inject(cluster.appendRequest([], after: at(2, 9), term: 2), from: 1, to: 2)
      try cluster.expect(
        2, base: at(1, 3), holding: [1, 1, 2],
        after: "S2 received a heartbeat with previous position 2.9, which is not in its log")
    }
  }

  /// A voter with a fully compacted log compares the candidate's log with its own base.
  package func voteAfterCompaction() {
    lab.examine(servers: 3, absent: [1, 2, 3], settings: manualSnapshots) { cluster in
      try cluster.start(2)
      try cluster.send(entries([1, 1, 2]), committed: 3, to: 2)
      try cluster.compact(2)
      try cluster.endStickiness()
      for (last, isGranted) in [(at(1, 9), false), (at(2, 2), false), (at(2, 3), true)] {
        let term = cluster.term(2).next
        let step = try cluster.inject(cluster.voteRequest(term: term, last: last), from: 3, to: 2)
        try cluster.expectVote(
          isGranted, in: step,
          """
          S2 compacted its whole log, which ended at 2.3. Expected it to \(isGranted ? "grant" : "refuse") its vote to \
          a candidate whose log ends at \(last), but it \(step.voteOutcome).
          """)
      }
    }
  }

  /// A server that starts from a snapshot restores its state machine first.
  package func startFromSnapshot() {
    lab.examineAlone {
      for voters: ServerSet in [[1, 2, 3], [1]] {
        let configuration = Configuration(voters: voters)
        let saved = Snapshot(SnapshotMetadata(last: at(1, 5), configuration: configuration), data: [1, 2, 3])
        let disk = DiskImage(savedState: PersistentState(term: 1, snapshot: saved, entries: entries([1, 1], after: 5)))
        var (server, effects) = try lab.start(1, in: configuration, settings: manualSnapshots, from: disk)
        let firstStateMachineEffect = effects.first { if case .apply = $0 { true } else { $0 == .restore(saved) } }
        try require(
          firstStateMachineEffect == .restore(saved) && server.base == at(1, 5),
          effects.contains(.restore(saved)) ? .convention(.compaction) : .safety(.compaction),
          """
          In a cluster with \(count(voters.count, "voter")), S1 started with a snapshot through 1.5 and two more \
          entries. Expected it to restore the snapshot before it applies any entry, and its base to be 1.5, but its \
          first such effect is \(firstStateMachineEffect.map { "\($0)" } ?? "missing") and the base is \(server.base).
          """)

        // A sole voter becomes leader immediately and appends a no-op.
        let last: Index = voters == [1] ? 8 : 7
        try lab.conventions.require(
          server.status.last.index == last,
          server.status.last.index < 7 ? .safety(.durability) : .convention(.replication),
          """
          In a cluster with \(count(voters.count, "voter")), S1 started with a log that ends at 1.7. Expected the log \
          to end at index \(last) after startup, but it ends at \(server.status.last).
          """)

        if !server.status.isLeader { _ = server.timerFired(.election) }
        if server.status.last.term != server.status.term { _ = server.propose(command("first")) }
        let isCommitted = server.status.commitIndex == server.status.last.index
        try require(
          isCommitted == (voters == [1]), isCommitted ? .safety(.leaderCompleteness) : .progress(.replication),
          """
          In a cluster with \(count(voters.count, "voter")), S1 restarted and began an election. Expected it to \
          \(voters == [1] ? "become leader and commit its whole log" : "commit nothing"), but it is \
          \(server.status.role) with commit index \(server.status.commitIndex) and a log that ends at \
          \(server.status.last).
          """)

        let (_, effectsWithoutSnapshot) = try lab.start(1, in: configuration, settings: manualSnapshots)
        let isRestored = effectsWithoutSnapshot.contains { if case .restore = $0 { true } else { false } }
        try require(
          !isRestored, .convention(.compaction),
          "Expected no `.restore` effect when a server starts without a snapshot, but got one.")
      }
    }
  }
}
