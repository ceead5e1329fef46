import Checkers
import LabSuite
import SafetyScenarios
import Simulator
import Snapshots
import Testing
import Vocabulary

/// Tests how a follower, S2, receives a snapshot from the leader (Figure 13, receiver implementation). The test acts as
/// the leader, S1. It uses S3 to produce a snapshot through 1.5, which it sends whole or in three chunks.
@Suite("Installing")
struct Installing {
  @Test("A follower with an empty log installs the snapshot", .graded("§7, Figure 13"))
  func whole() { scenarios.wholeSnapshot() }

  @Test("A follower installs a snapshot despite duplicate and reordered chunks", .graded("Figure 13"))
  func disorder() { scenarios.reorderedChunks() }

  @Test("Chunks from a stale term are refused and do not restart the election timer", .graded("§5.1, Figure 13"))
  func oldTerm() { scenarios.staleChunks() }

  @Test("A follower adopts a higher term from a snapshot chunk", .graded("§5.1"))
  func newTerm() {
    scenarios.examineInstallation { cluster, _ in
      // Send S3's snapshot as a single chunk from term 4.
      try cluster.inject(try cluster.chunks(of: 3, in: 4, size: .max)[0], from: 1, to: 2)
      try require(
        cluster.term(2) == 4, .progress(.termRule),
        "Expected S2 to adopt term 4 from S1's chunk, but it is in term \(cluster.term(2)).")
      try require(
        cluster.role(2) == .follower(of: 1), .progress(.termRule),
        "Expected S2 to follow S1 in term 4 after receiving its chunk, but \(cluster.summary(of: [2])).",
        advice: "A chunk comes from the leader, like AppendEntries. Check that the receiver follows its sender.")
    }
  }

  @Test("Every chunk from the current leader restarts the election timer", .graded("§5.2; Figure 13, caption"))
  func patience() {
    // The conventions of labs 1 and 2, including those for the election timer, must also hold with snapshots. The
    // scenario records messages and delivers them again late. `work` adds a snapshot transfer to them.
    scenarios.earlierConventions(
      Property.electionRules + Property.replicationRules, settings: frequentSnapshots,
      work: { recorder, cluster in try recorder.sendSnapshot(in: &cluster) })
    scenarios.candidateReceivesSnapshot()

    scenarios.examineInstallation(chunkSize: 16) { cluster, chunks in
      for chunk in [chunks[0], chunks[0], chunks[2], chunks[1], chunks[2], chunks[2]] {
        let step = try cluster.inject(chunk, from: 1, to: 2)
        try require(
          step.arms(.election), .convention(.electionTimer),
          "Expected S2 to restart its election timer on a chunk from its leader, but it did not.")
      }
    }
  }

  @Test("A follower that has the snapshot's last entry keeps the entries after it", .graded("§7, Figure 13 (6)"))
  func suffix() { scenarios.entriesAfterSnapshot() }

  @Test("An old snapshot never rolls back the state machine", .graded("§7"), arguments: [5, 6, 7])
  func back(committed: Int) { scenarios.outdatedSnapshot(committed: committed) }

  @Test("A snapshot replaces a conflicting log completely", .graded("§7, Figure 13 (7)"))
  func conflict() { scenarios.snapshotOverConflict() }

  @Test("Chunks from different leaders are never combined", .graded("Figure 13"))
  func half() { scenarios.chunksOfTwoLeaders() }

  @Test("Chunks of different snapshots are never combined", .graded("Figure 13"))
  func two() { scenarios.chunksOfTwoSnapshots() }

  @Test("A follower installs a snapshot while its state machine is behind", .graded("§7"))
  func slow() { scenarios.slowStateMachine() }

  @Test("A partial snapshot is dropped when a new term begins", .graded("Figure 13"))
  func leaderIsGone() {
    scenarios.examineInstallation(chunkSize: 16) { cluster, chunks in
      guard let initialServer = cluster.simulation.server(2) else { return }

      // The two copies receive the same messages with different data, so they differ only if they retain that data.
      let servers = [UInt8(1), 2].map { byte in
        var server = initialServer
        for case .installSnapshot(let chunk) in chunks.dropLast() {
          let alteredChunk = InstallSnapshot(
            term: chunk.term, number: chunk.number, snapshot: chunk.snapshot, offset: chunk.offset,
            data: chunk.data.map { _ in byte }, isLast: chunk.isLast)
          _ = server.receive(.installSnapshot(alteredChunk), from: 1)
        }
        _ = server.receive(cluster.appendRequest([], after: .origin, term: 2), from: 3)
        return server
      }

      try require(
        servers[0] == servers[1], .convention(.installation),
        """
        S2 received two of three chunks in term 1, and then a heartbeat from the leader of term 2. Expected S2 to drop \
        the chunks, but they are still part of its state.
        """,
        advice: "Drop a partial snapshot as soon as it can no longer be completed or is no longer needed.")
    }
  }
}
