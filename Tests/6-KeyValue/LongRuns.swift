import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

@Suite("Long runs")
struct LongRuns {
  @Test("Calls are linearizable under random faults", .graded("§8"), arguments: [1, 3, 5])
  func faults(servers: Int) {
    durableLab.examine(
      servers: servers, seeds: 8, settings: compacting, covering: .crash, .restart, .completedCall, .retry
    ) { cluster in
      cluster.addClients(3)
      let faults = cluster.simulation.world.drawFaults()
      cluster.setPlan(anything(keys: 3))
      try cluster.run(for: .seconds(2), under: faults)
      try cluster.heal()
      cluster.setPlan(nil)
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }
}
