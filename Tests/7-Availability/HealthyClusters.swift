import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: a healthy leader stays.
@Suite("Healthy clusters")
struct HealthyClusters {
  /// The usual proportions of timeout and heartbeat, and few enough heartbeats for a test.
  private let slow = Settings(
    election: ElectionSettings(timeout: .seconds(100) ... .seconds(200), heartbeatInterval: .seconds(30)))

  @Test(
    "One leader for ten hours, with clocks 5 % apart and 1 % of all messages lost", .graded("Thesis §9.6, §6.2"),
    arguments: [3, 5])
  func tenHours(servers: Int) {
    lab.examine(servers: servers, settings: slow, covering: .lostMessage) { cluster in
      for id in cluster.servers { cluster.world { $0.setClockRate(id.number % 2 == 0 ? 0.975 : 1.025, of: id) } }
      let leader = try cluster.awaitLeader(within: .seconds(2000))
      try cluster.run(for: .seconds(200))
      let term = cluster.term(leader)
      var faults = FaultMix()
      faults.loss = 0.01
      cluster.world { $0.setLinks(faults) }
      try cluster.run(for: .seconds(10 * 3600))
      try cluster.expectStays(leader, in: term, .stability, "Ten hours have passed, and nothing was wrong")
    }
  }
}
