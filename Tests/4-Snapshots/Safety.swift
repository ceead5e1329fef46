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

  @Test("Votes are granted and majorities are counted correctly in every case", .graded("§5.2, §5.4"))
  func quorums() {
    scenarios.everyCandidate()
    scenarios.everyClusterSize()
    // The leader's entries from an earlier term are ones that it created, received, or recovered after a restart.
    scenarios.everyOriginOfOldEntries()
  }

  @Test("A follower handles every snapshot and request safely, early or late", .graded("§7, Figure 13"))
  func followers() {
    scenarios.everyLateRequestAfterCompaction()
    scenarios.snapshotBehindLog()
    scenarios.everyInterruptedTransfer()
    // Each of a follower's replies in turn is delayed until the leader has repaired its log.
    scenarios.everyDelayedRepairReply()
  }

  @Test("State that was created, received or recovered is safe to use in every role", .graded("§7"))
  func origins() {
    // An origin is a way to get state: receiving entries, taking or installing a snapshot, or restarting.
    scenarios.everyOrigin()
    scenarios.outdatedCompactions()
    scenarios.overtakenSnapshot()
  }

  /// The scenario records messages and delivers them again later. `work` adds a snapshot transfer to them.
  @Test("Any message can arrive late, twice, after a restart or after a reelection", .graded("§5.1"))
  func oldMessages() {
    scenarios.everyLateAcknowledgmentAfterCompaction()
    scenarios.oldMessages(work: { recorder, cluster in try recorder.sendSnapshot(in: &cluster) })
  }

  @Test("An adversary that controls the network, the timers and the crashes does no harm", .graded("Figure 3"))
  func adversary() { durableLab.attack([3: 20, 5: 8]) }
}
