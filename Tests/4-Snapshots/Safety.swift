import LabSuite
import SafetyScenarios
import Testing

/// Safety checks that earn no points. A violation here limits the lab's grade, as it does in any other suite.
@Suite("Safety")
struct Safety {
  private let scenarios = Scenarios(lab.checkingOnlySafety)

  @Test("Lab 1's elections are still safe", .graded("§5.2"))
  func elections() { scenarios.inheritedElections() }

  @Test("Lab 2's replication is still safe", .graded("§5.3, §5.4"))
  func replication() { scenarios.inheritedReplication() }

  @Test("Votes are granted and majorities are counted correctly in every case", .graded("§5.2, §5.4"))
  func quorums() {
    scenarios.everyVoteRequest()
    scenarios.everyClusterSize()
    // The leader's entries from an earlier term are ones that it created, received, or recovered after a restart.
    scenarios.everyOriginOfOldEntries()
  }

  @Test("A follower in any state handles every snapshot and request safely, twice", .graded("§7, Figure 13"))
  func followers() {
    scenarios.everyFollowerState(withConfigurations: false)
    scenarios.everyLateRequestAfterCompaction()
    scenarios.everyInterruptedTransfer()
    scenarios.emptySnapshot()
    // Each of a follower's replies in turn is delayed until the leader has repaired its log.
    scenarios.everyDelayedRepairReply()
  }

  @Test("State that was created, received or recovered is safe to use in every role", .graded("§7"))
  func origins() {
    // An origin is a way to get state: receiving entries, taking or installing a snapshot, or restarting.
    scenarios.everyOrigin()
    scenarios.outdatedCompactions()
  }

  /// The scenario records messages and delivers them again later. `work` adds a snapshot transfer to them.
  @Test("Any message can arrive late, twice, after a restart or after a reelection", .graded("§5.1"))
  func oldMessages() { scenarios.oldMessages(work: { recorder, cluster in try recorder.sendSnapshot(in: &cluster) }) }
}
