import LabSuite
import LeaderElection
import TestTraits
import Testing

@Suite("Test seeds", .deadline)
struct SeedTests {
  @Test("a test runs additional seeds until the required event has occurred")
  func runsAdditionalSeeds() {
    var runs = 0
    Lab<ElectingServer>(lesson: 1).examine(servers: 1, seeds: 2, covering: .crash) { cluster in
      runs += 1
      if runs == 4 { try cluster.crash(1) }
    }
    #expect(runs == 4)
  }
}
