import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests membership changes in long randomized simulations.
@Suite("Long runs")
struct LongRuns {
  @Test("The cluster survives random changes, commands and snapshots under random faults", .graded("§6"))
  func changes() {
    // Seeds 32 and 48 expose rare safety bugs, so they run in addition to the 60 regular ones. Another test checks
    // progress with a single voter, so this one tolerates a stall there.
    durableLab.allowingSingleVoterStall.alwaysRunning(seeds: 32, 48).examineMix(servers: 5, seeds: 60) { cluster in
      try cluster.run(for: .seconds(5), mixing: [.propose, .compact, .change])
      try cluster.healAndAwaitStability()
      try cluster.expectCompaction(by: cluster.leaderConfiguration?.members ?? [])
      try cluster.recoverFromLostMajority()
    }
  }

  @Test("The cluster survives repeated leader changes during membership changes", .graded("§6"), arguments: [5])
  func churn(servers: Int) {
    // Replication and compaction must still make progress in this lesson's server.
    scenarios.steadyLoad()
    scenarios.compactionWithLostReplies()
    scenarios.lateConflictAfterCompaction()

    // Each leader is asked to change to a random set of voters, and is isolated at a random point in that change.
    durableLab.allowingSingleVoterStall.examine(
      servers: servers, voters: [1, 2, 3], seeds: 10, settings: compacting, covering: .committedConfiguration,
      .partition
    ) { cluster in
      for _ in 1...25 {
        if let leader = cluster.leader {
          try cluster.change(.replace(with: cluster.randomServers(probability: 0.5)), at: leader)
          try cluster.propose(command("x"), to: leader)
          try cluster.run(for: .milliseconds(cluster.simulation.world.random.number(in: 0...120)))
          cluster.isolate(leader)
        }
        try cluster.run(for: .milliseconds(400))
        cluster.reconnect()
        try cluster.run(for: .milliseconds(cluster.simulation.world.random.number(in: 0...60)))
      }
      try cluster.healAndAwaitStability()
    }
  }
}
