import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Lesson 4's scenarios for a follower that receives a snapshot. The test acts as the leader, S1, and uses S3 to
/// produce a snapshot through 1.5. It sends that in one message, or in three chunks if the scenario is about chunks.
extension Scenarios where Server: CompactedLog {
  /// Runs a scenario in which S2's log has entries with `terms` and the commit index `committed`. The scenario also
  /// receives the chunks of the snapshot.
  package func examineInstallation(
    _ terms: [Term] = [], committed: Index = 0, chunkSize: Int = .max, in harness: Lab<Server>? = nil,
    _ scenario: @escaping (inout CheckedCluster<Server>, [Message]) throws -> Void
  ) {
    (harness ?? lab).examine(servers: 3, absent: [1, 2, 3], settings: manualSnapshots) { cluster in
      try cluster.start(3)
      try cluster.send(entries([1, 1, 1, 1, 1]), committed: 5, to: 3)
      try cluster.compact(3)
      try cluster.start(2)
      try cluster.send(entries(terms), committed: committed, to: 2)
      try cluster.expect(2, base: .origin, holding: terms, after: "S2 received entries from its leader")
      try scenario(&cluster, try cluster.chunks(of: 3, in: max(1, terms.last ?? 1), size: chunkSize))
    }
  }

  /// Delivers a chunk to S2 and checks its reply. The checkers detect a reply that claims too much.
  @discardableResult
  private func deliverChunk(
    _ chunk: Message, from leader: ServerID = 1, to cluster: inout CheckedCluster<Server>,
    expecting outcome: InstallSnapshot.Reply.Outcome, _ context: String
  ) throws -> Step {
    let step = try cluster.inject(chunk, from: leader, to: 2)
    try cluster.conventions.require(
      step.installSnapshotOutcome == outcome, .convention(outcome == .refused ? .staleTerm : .installation),
      """
      \(context). Expected S2 to reply "\(outcome)", but got \
      "\(step.installSnapshotOutcome?.description ?? "no reply")".
      """)
    return step
  }

  /// A follower with an empty log installs the snapshot.
  package func wholeSnapshot() {
    examineInstallation(in: lab.enforcing(.installation)) { cluster, chunks in
      try deliverChunk(
        chunks[0], to: &cluster, expecting: .installed(through: 5), "The whole snapshot arrived in one chunk")
      try cluster.expect(2, base: at(1, 5), holding: [], after: "The snapshot arrived")
      try require(
        cluster.applied(2) == 5, .progress(.installation),
        """
        Expected S2's state machine to be at index 5 after installing a snapshot through 1.5, but it is at index \
        \(cluster.applied(2)).
        """
      )

      // A local snapshot that was requested earlier arrives only after the installation.
      var server = try #require(cluster.simulation.server(2))
      _ = server.compact(through: 3, [3])
      try require(
        server.persistent.snapshot == cluster.state(2)?.snapshot, .safety(.compaction),
        "S2 installed a snapshot through 1.5. Expected it to keep that snapshot, but one through index 3 replaced it.")

      try cluster.inject(
        cluster.appendRequest(entries([1], after: 5), after: at(1, 5), term: 1, committed: 6), from: 1, to: 2)
      try cluster.expect(2, base: at(1, 5), holding: [1], after: "An entry arrived after the snapshot")
    }

    examineInstallation(chunkSize: 16, in: lab.enforcing(.installation)) { cluster, chunks in
      try deliverChunk(
        chunks[0], to: &cluster, expecting: .received(last: at(1, 5), bytes: 16), "The first chunk arrived")
      try cluster.expect(2, base: .origin, holding: [], after: "The first of three chunks arrived")
      try deliverChunk(
        chunks[1], to: &cluster, expecting: .received(last: at(1, 5), bytes: 32), "The second chunk arrived")
      try deliverChunk(chunks[2], to: &cluster, expecting: .installed(through: 5), "The last chunk arrived")
      try cluster.expect(2, base: at(1, 5), holding: [], after: "All chunks arrived")
    }
    emptySnapshot()
  }

  /// A snapshot without data replaces the state like any other.
  private func emptySnapshot() {
    lab.examineAlone {
      let empty = snapshot([])
      var server = try lab.start(2, in: voters([1, 2, 3])).server
      let request = AppendEntries(term: 1, previous: .origin, entries: entries([1]), commitIndex: 1)
      _ = server.receive(.appendEntries(request), from: 1)
      let effects = server.receive(.installSnapshot(chunk(0..<0, of: empty)), from: 1)
      guard server.base == empty.last else { return }
      try require(
        effects.contains(.restore(empty)) && server.persistent.snapshot == empty, .convention(.installation),
        """
        S2 applied one entry, and then installed a snapshot through 1.5 whose data is empty. Expected it to save and \
        restore that snapshot, but it did not. The empty state may differ from the one that S2 has.
        """)

      let nextRequest = AppendEntries(term: 3, previous: empty.last, entries: entries([3], after: 5), commitIndex: 5)
      _ = server.receive(.appendEntries(nextRequest), from: 1)
      let last = server.status.last
      for lateSnapshot in [empty, snapshot([], through: at(1, 3))] {
        _ = server.receive(.installSnapshot(chunk(0..<0, of: lateSnapshot)), from: 1)
        try require(
          server.status.last == last, .convention(.durability),
          """
          S2 acknowledged its log through \(last), and then received a delayed snapshot through \(lateSnapshot.last) \
          whose data is empty. Expected it to keep its log, but the log ends at \(server.status.last).
          """)
      }
    }
  }

  /// A follower installs a snapshot despite duplicate and reordered chunks.
  package func reorderedChunks() {
    examineInstallation(chunkSize: 16) { cluster, chunks in
      let orders = [[1, 0, 0, 2, 1, 0, 1, 2], [2, 2, 1, 0, 1, 1, 2], [0, 2, 1, 0, 2]]
      for order in orders {
        var copy = cluster
        for index in order { try copy.inject(chunks[index], from: 1, to: 2) }
        // A duplicate of the first chunk may restart the transfer (Figure 13, step 2). The leader resends the rest.
        for chunk in chunks where copy.base(2) == .origin { try copy.inject(chunk, from: 1, to: 2) }
        try copy.expect(
          2, base: at(1, 5), holding: [], after: "Chunks arrived in the order \(order), and then in sequence")
        try deliverChunk(
          chunks[2], to: &copy, expecting: .installed(through: 5),
          "The last chunk arrived again after the snapshot was installed")
      }
    }
  }

  /// Chunks from a stale term are refused and do not restart the election timer.
  package func staleChunks() {
    examineInstallation(in: lab.enforcing(.staleTerm, .currentTerm)) { cluster, chunks in
      try cluster.inject(cluster.voteRequest(term: 2, last: at(1, 5)), from: 3, to: 2)
      for chunk in chunks {
        let step = try deliverChunk(
          chunk, to: &cluster, expecting: .refused, "S2 is in term 2 and received a chunk from term 1")
        try require(
          !step.arms(.election), .convention(.electionTimer),
          """
          S2 is in term 2. Expected it to leave its election timer alone on a chunk from term 1, but it restarted the \
          timer.
          """)
      }
      try cluster.expect(2, base: .origin, holding: [], after: "S2 received a snapshot from a stale term")
    }
  }

  /// A follower that has the snapshot's last entry keeps the entries after it.
  package func entriesAfterSnapshot() {
    examineInstallation([1, 1, 1, 1, 1, 1, 1], committed: 2) { cluster, chunks in
      try deliverChunk(
        chunks[0], to: &cluster, expecting: .installed(through: 5),
        "S2's log ends at 1.7, and it received a chunk of a snapshot through 1.5")
      for chunk in chunks { try cluster.inject(chunk, from: 1, to: 2) }
      try require(
        cluster.terms(2) == [1, 1, 1, 1, 1, 1, 1], .safety(.durability),
        """
        S2 acknowledged 7 entries and then received a snapshot through 1.5. Expected it to keep all 7, but it has \
        \(cluster.terms(2).count).
        """)

      try cluster.inject(cluster.appendRequest([], after: at(1, 5), term: 1, committed: 5), from: 1, to: 2)
      try require(
        cluster.commitIndex(2) == 5 && cluster.applied(2) == 5, .progress(.replication),
        """
        S2 has 7 entries, and received a snapshot through 1.5 and then commit index 5. Expected it to commit and apply \
        through index 5, but it committed through \(cluster.commitIndex(2)) and applied through \(cluster.applied(2)).
        """)
    }
  }

  /// An old snapshot never rolls back the state machine.
  package func outdatedSnapshot(committed: Int) {
    examineInstallation([1, 1, 1, 1, 1, 1, 1], committed: Index(UInt64(committed))) { cluster, chunks in
      for chunk in chunks {
        try deliverChunk(
          chunk, to: &cluster, expecting: .installed(through: 5),
          "S2's commit index is \(committed), and it received a chunk of a snapshot through 1.5")
      }
      try require(
        cluster.commitIndex(2) == Index(UInt64(committed)) && cluster.applied(2) == Index(UInt64(committed)),
        .progress(.stateMachineSafety),
        """
        S2 received a snapshot through 1.5. Expected its commit index and last applied index to stay at \(committed), \
        but they are \(cluster.commitIndex(2)) and \(cluster.applied(2)).
        """)

      try cluster.compact(2)
      for chunk in chunks { try cluster.inject(chunk, from: 1, to: 2) }
      try require(
        cluster.base(2).index.intValue == committed, .progress(.compaction),
        """
        S2 received a snapshot through 1.5. Expected the base of its log to stay at index \(committed), but it is \
        \(cluster.base(2)).
        """)
    }
  }

  /// A snapshot replaces a conflicting log completely.
  package func snapshotOverConflict() {
    lab.enforcing(.logMatching).examine(servers: 3, absent: [1, 2, 3], settings: manualSnapshots) { cluster in
      try cluster.start(2)
      try cluster.send(entries([1, 2, 2, 2, 2, 2]), committed: 1, to: 2)
      try cluster.start(3)
      try cluster.send(entries([1, 3, 3, 3]), committed: 4, to: 3)
      try cluster.compact(3)
      for chunk in try cluster.chunks(of: 3, in: 3, size: .max) { try cluster.inject(chunk, from: 1, to: 2) }
      try cluster.expect(
        2, base: at(3, 4), holding: [], after: "S2 had entries from term 2 and installed a snapshot through 3.4")
    }
  }

  /// Chunks from different leaders are never combined.
  package func chunksOfTwoLeaders() {
    examineInstallation(chunkSize: 16) { cluster, chunks in
      try cluster.inject(chunks[0], from: 1, to: 2)
      try cluster.inject(chunks[1], from: 1, to: 2)
      let chunksOfS3 = try cluster.chunks(of: 3, in: 2)
      try deliverChunk(
        chunksOfS3[2], from: 3, to: &cluster, expecting: .received(last: at(1, 5), bytes: 0),
        "Two chunks arrived from S1, and then the third chunk arrived from S3, the leader of the next term")
      try require(
        cluster.base(2) == .origin, .convention(.installation),
        """
        S2 installed a snapshot from two chunks of S1 and one of S3. Expected it to keep them apart, because two \
        servers may encode the same state differently.
        """)

      for (chunk, bytes) in zip(chunksOfS3.dropLast(), [16, 32]) {
        try deliverChunk(
          chunk, from: 3, to: &cluster, expecting: .received(last: at(1, 5), bytes: bytes),
          "S3 sent its snapshot from the beginning")
      }
      try deliverChunk(
        chunksOfS3[2], from: 3, to: &cluster, expecting: .installed(through: 5), "All chunks from S3 arrived")
    }
  }

  /// Chunks of different snapshots are never combined.
  package func chunksOfTwoSnapshots() {
    examineInstallation(chunkSize: 16, in: lab.enforcing(.installation)) { cluster, oldChunks in
      try cluster.send(entries([1, 1], after: 5), after: at(1, 5), committed: 7, to: 3)
      try cluster.compact(3)
      let newChunks = try cluster.chunks(of: 3, in: 1)

      try cluster.inject(oldChunks[0], from: 1, to: 2)
      try deliverChunk(
        newChunks[1], to: &cluster, expecting: .received(last: at(1, 7), bytes: 0),
        "The first chunk of a snapshot through 1.5 arrived, followed by the second chunk of a snapshot through 1.7")

      try cluster.inject(newChunks[0], from: 1, to: 2)
      try cluster.inject(newChunks[1], from: 1, to: 2)
      try deliverChunk(
        newChunks[2], to: &cluster, expecting: .installed(through: 7), "All chunks of the newer snapshot arrived")
      try deliverChunk(
        oldChunks[2], to: &cluster, expecting: .installed(through: 5),
        "The last chunk of the older snapshot arrived late")
      try cluster.expect(2, base: at(1, 7), holding: [], after: "The newer snapshot was installed")
    }
  }

  /// A follower installs a snapshot while its state machine is behind.
  package func slowStateMachine() {
    examineInstallation { cluster, chunks in
      cluster.world { $0.setApplyTime(.milliseconds(30) ... .milliseconds(30), of: 2) }
      try cluster.send(entries([1, 1]), committed: 2, to: 2)
      for chunk in chunks { try cluster.inject(chunk, from: 1, to: 2) }
      for _ in 1...5 {
        try cluster.run(for: .milliseconds(30))
        try cluster.inject(cluster.appendRequest([], after: at(1, 5), term: 1), from: 1, to: 2)
      }
      try require(
        cluster.applied(2) == 5, .progress(.installation),
        """
        Expected S2's state machine to be at index 5 after installing a snapshot through 1.5, but it is at index \
        \(cluster.applied(2)).
        """
      )
    }
  }
}
