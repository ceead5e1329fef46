import LabSuite
import SafetyScenarios
import Testing

/// Checks that earn no points. Harm caps the mark and a broken rule limits it, as in any other suite.
/// The `scenarios`
/// are in Tests/SafetyScenarios, because later labs run them too.
@Suite("Safety")
struct Safety {
  private let scenarios = Scenarios(lab.checkingOnlySafety)

  @Test("Lab 1's elections are still safe", .graded("§5.2"))
  func elections() { scenarios.inheritedElections() }

  @Test("Votes are granted and majorities are counted correctly in every case", .graded("§5.2, §5.4"))
  func quorums() {
    scenarios.everyCandidate()
    scenarios.everyClusterSize()
    // The leader's entries from an earlier term are ones that it created, received, or recovered after a restart.
    scenarios.everyOriginOfOldEntries()
  }

  @Test("A follower handles every request that its leader sends safely, early or late", .graded("§5.3"))
  func followers() { scenarios.everyLateRequest() }

  @Test("Any message can arrive late, twice, after a restart or after a reelection", .graded("§5.1"))
  func oldMessages() {
    scenarios.oldMessages()
    scenarios.everyLateAcknowledgment()
  }

  @Test("An adversary that controls the network, the timers and the crashes does no harm", .graded("Figure 3"))
  func adversary() { lab.attack([3: 16, 5: 8, 4: 3, 2: 1]) }
}
