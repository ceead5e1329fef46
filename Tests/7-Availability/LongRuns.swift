import Availability
import Checkers
import LabSuite
import Persistence
import Simulator
import Testing
import Vocabulary

/// Tests all of the lesson's features together in long randomized simulations.
@Suite("Long runs")
struct LongRuns {
  typealias DurableCluster = CheckedCluster<Submitted<Durable<AvailableServer>>>

  private func draw(_ cluster: inout DurableCluster) -> ServerSet {
    ServerSet(bits: UInt64(cluster.simulation.world.random.number(in: 0...Int64(cluster.servers.bits))))
  }

  /// Sends a random admin request to the server that appears to be the leader.
  private func administer(_ cluster: inout DurableCluster, _ number: Int) throws(Violation) {
    let leader = cluster.leader ?? 1
    let servers = draw(&cluster)
    switch number % 6 {
    case 1: try cluster.change(.replace(with: servers), at: leader)
    case 3: try cluster.change(.setLearners(servers), at: leader)
    case 2, 5: try cluster.transferLeadership(to: servers.first { _ in true }, at: leader)
    default: try cluster.transferLeadership(to: nil, at: leader)
    }
  }

  @Test(
    "The cluster survives commands, changes and transfers under random faults", .graded("Thesis §3.10, §6.2, §9.6"),
    arguments: [3, 4, 5])
  func everything(servers: Int) {
    let settings = Settings(
      snapshots: SnapshotSettings(interval: 400, chunkSize: 64),
      availability: AvailabilitySettings(uncommittedBytes: 300))
    durableLab.examine(
      servers: servers, seeds: 8, settings: settings, covering: .crash, .preVote, .quorumLoss, .timeoutNow,
      .committedConfiguration
    ) { cluster in
      let faults = cluster.simulation.world.drawFaults()
      var number = 0
      try cluster.run(for: .seconds(6), under: faults) { cluster throws(Violation) in
        number += 1
        try cluster.propose(command(number), to: cluster.leader ?? 1)
        try administer(&cluster, number)
        if number % 5 == 0 { cluster.world { $0.crash(ServerID(1 + number / 2 % servers), afterEffects: number % 9) } }
      }
      try cluster.heal()
      try cluster.run(for: .seconds(3))
      try cluster.awaitReadiness()
      try cluster.commit(command("end"), by: cluster.committedConfiguration.members)
      try cluster.run(for: .milliseconds(300))
      let leader = try cluster.awaitReadiness()
      let term = cluster.term(leader)
      try cluster.run(for: .seconds(2))
      try cluster.expectStays(leader, in: term, .stability, "All faults healed several seconds ago")
    }
  }
}
