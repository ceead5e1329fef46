import Checkers
import LabSuite
import LogReplication
import Persistence
import Simulator
import Testing
import Vocabulary

/// Tests durable servers over many seconds of simulated time, under random network and disk faults.
///
/// PersistenceLab.swift explains the test harness and the categories of failures.
@Suite("Long runs")
struct LongRuns {
  /// Gives each disk a random set of faults: a crash leaves the last write incomplete, a crash loses any subset of the
  /// unsynced writes, or syncs are slow.
  private func setRandomDiskFaults(_ cluster: inout Cluster) {
    for id in cluster.servers {
      let tearsWrites = cluster.simulation.world.random.chance(0.5)
      let losesAnyWrite = cluster.simulation.world.random.chance(0.5)
      let isSlow = cluster.simulation.world.random.chance(0.5)
      cluster.setDisk(of: id) { faults in
        faults.tearsWrites = tearsWrites
        faults.forgetsAnyWrite = losesAnyWrite
        if isSlow { faults.syncTime = .zero ... .milliseconds(20) }
      }
    }
  }

  @Test(
    "The cluster survives random faults on disks that lose unsynced writes", .graded("Figure 2"),
    arguments: 1...7)
  func faults(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .election, .electedLeader, .crash, .restart) { cluster in
      setRandomDiskFaults(&cluster)
      let faults = cluster.simulation.world.drawFaults()
      var number = 0
      try cluster.run(for: .seconds(5), under: faults) { cluster throws(Violation) in
        number += 1
        for id in [cluster.leader ?? 1, ServerID(1 + number % servers)] { try cluster.propose(command(number), to: id) }
        // Every fourth round, a server crashes in the middle of an event, after a varying number of effects.
        let victim = ServerID(1 + number / 2 % servers)
        if number % 4 == 0 { cluster.world { $0.crash(victim, afterEffects: number % 7) } }
      }
      try cluster.healAndExpectConvergence()
    }
  }

  @Test(
    "The cluster survives a series of leaders that crash before replicating their entries", .graded("§5.4.2, Figure 8"),
    arguments: [5])
  func figure8(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .crash, .restart) { cluster in
      cluster.world { world in
        world.network.changeAll { link in
          // These are probabilities per message.
          link.delay = 0.1
          link.loss = 0.1
          link.duplication = 0.1
        }
      }
      for id in cluster.servers { cluster.setDisk(of: id) { $0.tearsWrites = true } }

      for number in 1...40 {
        if let leader = cluster.leader {
          try cluster.propose(command(number), to: leader)
          if number % 2 == 0 { cluster.world { $0.crash(leader, afterEffects: number % 9) } }
          try cluster.run(for: .milliseconds(Int64(number % 7) * 3))
        }
        try cluster.run(for: .milliseconds(200))
        // Restart one server whenever another crash would leave no quorum.
        if cluster.running.count <= 3 {
          for id in cluster.servers.subtracting(cluster.running).prefix(1) { try cluster.start(id) }
        }
      }
      try cluster.healAndExpectConvergence()
    }
  }
}
