import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests all of the lesson's features together in long randomized simulations.
@Suite("Long runs")
struct LongRuns {
  @Test("The cluster survives commands, changes and transfers under random faults", .graded("Thesis §3.10, §6.2, §9.6"))
  func everything() {
    // `allowingSingleVoterStall` tolerates a design that cannot make progress with a single voter. Seed 37 exposes a
    // rare bug.
    durableLab.allowingSingleVoterStall.alwaysRunning(seeds: 37).auditing(.availability).examineMix(
      servers: 5, seeds: 60
    ) {
      cluster in
      try cluster.run(for: .seconds(5), mixing: [.propose, .compact, .change, .setLearners, .transfer])
      try cluster.healAndAwaitStability()
      try cluster.expectCompaction(by: cluster.leaderConfiguration?.members ?? [])

      let leader = try cluster.awaitReadyLeader()
      let term = cluster.term(leader)
      try cluster.run(for: .seconds(1))
      try cluster.expectLeader(leader, in: term, .progress(.stability), "All faults healed more than a second ago")
      // Shut down a majority for good, and force the survivors to form a new cluster with `resetPeers`.
      try cluster.recoverFromLostMajority()
    }
  }
}
