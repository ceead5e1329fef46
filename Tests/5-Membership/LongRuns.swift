import Checkers
import LabSuite
import Membership
import Persistence
import Simulator
import Testing
import Vocabulary

/// Tests membership changes in long randomized simulations.
@Suite("Long runs")
struct LongRuns {
  typealias DurableCluster = CheckedCluster<Submitted<Durable<ReconfigurableServer>>>

  private func draw(_ cluster: inout DurableCluster) -> Bool { cluster.simulation.world.random.chance(0.5) }

  /// Returns a random membership change.
  private func drawChange(_ cluster: inout DurableCluster, isSingle: Bool) -> MembershipChange {
    let id = ServerID(Int(cluster.simulation.world.random.number(in: 1...Int64(cluster.servers.count))))
    if isSingle { return draw(&cluster) ? .add(id) : .remove(id) }
    var target = ServerSet()
    for id in cluster.servers where draw(&cluster) { target.insert(id) }
    return .replace(with: target)
  }

  @Test("The cluster survives random changes under random faults", .graded("§6"), arguments: [3, 4, 5, 7])
  func changes(servers: Int) {
    for isSingle in [false, true] {
      let settings = Settings(
        snapshots: SnapshotSettings(interval: 400, chunkSize: 64),
        membership: MembershipSettings(method: isSingle ? .singleServer : .jointConsensus))
      durableLab.examine(
        servers: servers, voters: [1, 2, 3], seeds: 10, settings: settings, covering: .crash, .restart,
        .committedConfiguration
      ) { cluster in
        for id in cluster.servers {
          var faults = MemoryDisk.Faults()
          faults.tearsWrites = draw(&cluster)
          faults.forgetsAnyWrite = draw(&cluster)
          cluster.world { $0.setDiskFaults(faults, of: id) }
        }
        let faults = cluster.simulation.world.drawFaults()
        var number = 0
        try cluster.run(for: .seconds(6), under: faults) { cluster throws(Violation) in
          number += 1
          let leader = cluster.leader ?? 1
          try cluster.propose(command(number), to: leader)
          if number % 3 == 0 { try cluster.change(drawChange(&cluster, isSingle: isSingle), at: leader) }
          let victim = ServerID(1 + number / 2 % servers)
          if number % 5 == 0 { cluster.world { $0.crash(victim, afterEffects: number % 9) } }
        }
        try end(&cluster)
      }
    }
  }

  /// Heals all faults, then waits until no change is in progress and the cluster commits commands again.
  private func end(_ cluster: inout DurableCluster) throws {
    try cluster.heal()
    try cluster.run(for: .seconds(3))
    // Retry, because an earlier change may still complete and a server with a newer term may depose the leader.
    for _ in 1...10 {
      let voters = cluster.committedConfiguration.voters
      try cluster.awaitReadiness()
      if try cluster.change(.replace(with: voters), at: cluster.leader ?? 1) == .refused(.unchanged) {
        try cluster.commit(command("end"), by: voters)
        if try cluster.run(until: { isStable(voters, $0) }, within: .seconds(1)) { return }
      }
      try cluster.run(for: .milliseconds(500))
    }
    throw Violation(
      .changesComplete,
      """
      Expected \(cluster.committedConfiguration) to agree on a leader and a log after all faults had healed, but they \
      did not. Current state: \(cluster.summary(of: cluster.servers)).
      """)
  }

  /// Returns whether `voters` is the committed configuration, includes the leader, and has committed the whole log.
  private func isStable(_ voters: ServerSet, _ cluster: borrowing DurableCluster) -> Bool {
    guard let leader = cluster.leader, voters.contains(leader),
      cluster.committedConfiguration == Configuration(voters: voters)
    else {
      return false
    }
    let end = cluster.status(leader)?.last.index
    return voters.allSatisfy { cluster.commitIndex($0) == end && cluster.log($0).count == cluster.log(leader).count }
  }

  @Test("The cluster survives repeated leader changes during membership changes", .graded("§6"), arguments: [5])
  func churn(servers: Int) {
    durableLab.examine(
      servers: servers, voters: [1, 2, 3], seeds: 10, settings: compacting, covering: .committedConfiguration,
      .partition
    ) { cluster in
      for _ in 1...25 {
        if let leader = cluster.leader {
          try cluster.change(drawChange(&cluster, isSingle: false), at: leader)
          try cluster.propose(command("x"), to: leader)
          try cluster.run(for: .milliseconds(cluster.simulation.world.random.number(in: 0...120)))
          cluster.isolate(leader)
        }
        try cluster.run(for: .milliseconds(400))
        cluster.reconnect()
        try cluster.run(for: .milliseconds(cluster.simulation.world.random.number(in: 0...60)))
      }
      try end(&cluster)
    }
  }
}
