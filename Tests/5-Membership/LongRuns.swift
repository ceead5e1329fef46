import Checkers
import LabSuite
import Membership
import Persistence
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: long random runs.
@Suite("Long runs")
struct LongRuns {
  typealias DurableCluster = CheckedCluster<Submitted<Durable<ReconfigurableServer>>>

  private func draw(_ cluster: inout DurableCluster) -> Bool { cluster.simulation.world.random.chance(0.5) }

  /// Any change.
  private func drawChange(_ cluster: inout DurableCluster, isSingle: Bool) -> MembershipChange {
    let id = ServerID(Int(cluster.simulation.world.random.number(in: 1...Int64(cluster.servers.count))))
    if isSingle { return draw(&cluster) ? .add(id) : .remove(id) }
    var target = ServerSet()
    for id in cluster.servers where draw(&cluster) { target.insert(id) }
    return .replace(with: target)
  }

  @Test("Random changes under a random mix of faults", .graded("§6"), arguments: [3, 4, 5, 7])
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

  /// Heals everything, waits until all changes are made or given up, and until the cluster works.
  private func end(_ cluster: inout DurableCluster) throws {
    try cluster.heal()
    try cluster.run(for: .seconds(3))
    // A change that was accepted long ago may still be made, and a server with a newer term may depose a leader.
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
      All faults ended long ago. Expected: \(cluster.committedConfiguration) follow a leader and hold the same log. \
      They do not: \(cluster.summary(of: cluster.servers)).
      """)
  }

  /// Whether these are the voters, one of them leads, and all of them have committed the same log.
  private func isStable(_ voters: ServerSet, _ cluster: borrowing DurableCluster) -> Bool {
    guard let leader = cluster.leader, voters.contains(leader),
      cluster.committedConfiguration == Configuration(voters: voters)
    else {
      return false
    }
    let end = cluster.status(leader)?.last.index
    return voters.allSatisfy { cluster.commitIndex($0) == end && cluster.log($0).count == cluster.log(leader).count }
  }

  @Test("Leaders are deposed again and again while the membership changes", .graded("§6"), arguments: [5])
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
