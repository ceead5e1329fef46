import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests the service together with the features of the earlier lessons in long randomized simulations.
@Suite("Long runs")
struct LongRuns {
  @Test("Calls are linearizable under random changes, snapshots and faults", .graded("§8"))
  func faults() {
    // The listed seeds expose rare safety bugs. `auditing` adds checks of membership changes and of the service.
    durableLab.alwaysRunning(seeds: 4, 5, 11, 17, 21, 22, 24, 28).auditing(.service).examineMix(servers: 5, seeds: 30) {
      cluster in
      cluster.addClients(3, knowing: cluster.servers)
      try cluster.run(for: .seconds(4), mixing: [.calls(randomWorkload(keys: 3)), .compact, .change])

      try cluster.healAndAwaitStability()
      try cluster.finishCalls()
      try cluster.finishCallsWithoutOneMember { cluster, _ in
        for client in cluster.clients { cluster.call(.append("k0", bytes("\(client) ")), by: client) }
      }
      // If a random set of survivors is a minority, shut down the others and reset the cluster to the survivors.
      try cluster.recoverFromLostMajority()

      for key in ["k0", "k1", "k2"] { cluster.call(.get(key), by: 1) }
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }
}
