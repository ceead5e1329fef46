import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests that a healthy cluster keeps its leader.
@Suite("Healthy clusters")
struct HealthyClusters {
  /// Timeouts and heartbeats in roughly the usual ratio, scaled up so that ten hours are quick to simulate.
  private let slowSettings = Settings(
    election: ElectionSettings(timeout: .seconds(100) ... .seconds(200), heartbeatInterval: .seconds(30)))

  @Test(
    "A leader stays in place for ten hours despite 5% clock drift and 1% message loss", .graded("Thesis §9.6, §6.2"),
    arguments: [3, 5])
  func tenHours(servers: Int) {
    lab.examine(servers: servers, settings: slowSettings, covering: .lostMessage) { cluster in
      // A server's timers take 2.5% less or more time than they should.
      for id in cluster.servers { cluster.world { $0.setClockRate(id.number % 2 == 0 ? 0.975 : 1.025, of: id) } }
      let leader = try cluster.awaitLeader(within: .seconds(2000))
      try cluster.run(for: .seconds(200))
      let term = cluster.term(leader)

      var faults = FaultMix()
      faults.loss = 0.01
      cluster.world { $0.setLinks(faults) }
      try cluster.run(for: .seconds(10 * 3600))
      try cluster.expectLeader(
        leader, in: term, .progress(.stability),
        "The cluster ran for ten hours with only slight clock drift and message loss")
    }
  }
}
