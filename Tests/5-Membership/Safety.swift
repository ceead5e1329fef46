import LabSuite
import SafetyScenarios
import Testing

/// Checks that earn no points. Harm caps the mark and a broken rule limits it, as in any other suite.
@Suite("Safety")
struct Safety {
  private let scenarios = Scenarios(lab.checkingOnlySafety)

  @Test("Lab 1's elections are still safe", .graded("§5.2"))
  func elections() { scenarios.inheritedElections() }

  @Test("Lab 2's replication is still safe", .graded("§5.3, §5.4"))
  func replication() { scenarios.inheritedReplication() }

  @Test("Lab 4's snapshots are still safe", .graded("§7"))
  func snapshots() { scenarios.inheritedSnapshots() }

  @Test("Votes are granted and majorities are counted correctly in every case", .graded("§5.2, §5.4"))
  func quorums() {
    scenarios.everyCandidate()
    scenarios.everyClusterSize()
    // An origin is how a server got its state: it created it, received it, or recovered it from disk.
    scenarios.everyOriginOfOldEntries()
    scenarios.everyStageOfChange()
  }

  @Test("A follower handles every snapshot and request safely, early or late", .graded("§7, Figure 13"))
  func followers() {
    scenarios.everyLateRequestAfterCompaction()
    scenarios.snapshotOverChange()
    scenarios.everyInterruptedTransferOrChange()
    scenarios.everyDelayedRepairReply()
  }

  @Test("Any change can be requested at any time", .graded("§6, thesis §4.1"))
  func changes() { scenarios.everyChange() }

  @Test("State that was created, received or recovered is safe to use in every role", .graded("§7"))
  func origins() { scenarios.everyOriginOfConfiguration() }

  @Test("Any message can arrive late, twice, after a restart or after a reelection", .graded("§5.1"))
  func oldMessages() {
    scenarios.everyLateAcknowledgmentAfterCompaction()
    scenarios.oldMessages(work: { replay, cluster in
      // `replay` records the messages of these steps, and later delivers them again.
      try replay.sendSnapshot(in: &cluster)
      try replay.removeAndAdd(in: &cluster)
    })
  }

  @Test("A forced configuration never takes the position of another entry", .graded("§5.3"))
  func resets() { lab.inspectTermOfReset() }

  @Test("An adversary that controls the network, the timers and the crashes does no harm", .graded("Figure 3"))
  func adversary() { lab.attack([5: 16, 4: 8, 3: 4]) }
}
