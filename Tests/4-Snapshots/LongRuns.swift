import Checkers
import LabSuite
import Persistence
import Simulator
import Snapshots
import Testing
import Vocabulary

/// Tests snapshots over many seconds of simulated time, under random faults. `durableLab` runs servers that save their
/// state to disk.
@Suite("Long runs")
struct LongRuns {
  @Test("The cluster commits commands and takes snapshots under random faults", .graded("§7"), arguments: 1...7)
  func faults(servers: Int) {
    // A design that does not support a single voter is excused here, because another test covers that case.
    durableLab.allowingSingleVoterStall.examine(
      servers: servers, seeds: 8, settings: frequentSnapshots, covering: .crash, .restart, .compaction
    ) {
      cluster in
      for id in cluster.servers {
        var diskFaults = MemoryDisk.Faults()
        // A crash may leave the last write incomplete, and may lose any subset of the unsynced writes.
        diskFaults.tearsWrites = flipCoin(in: &cluster)
        diskFaults.forgetsAnyWrite = flipCoin(in: &cluster)
        let isSlow = flipCoin(in: &cluster)
        cluster.world { world in
          world.setDiskFaults(diskFaults, of: id)
          if isSlow { world.setApplyTime(.zero ... .milliseconds(10), of: id) }
        }
      }

      // The seed determines which network and server faults occur, and how often.
      let faults = cluster.simulation.world.drawFaults()
      var number = 0
      try cluster.run(for: .seconds(5), under: faults) { cluster throws(Violation) in
        number += 1
        // Propose to the leader and to each server in turn. Every fourth command also schedules a crash.
        for id in [cluster.leader ?? 1, ServerID(1 + number % servers)] { try cluster.propose(command(number), to: id) }
        let victim = ServerID(1 + number / 2 % servers)
        if number % 4 == 0 { cluster.world { $0.crash(victim, afterEffects: number % 9) } }
      }

      try cluster.healAndExpectConvergence()
      // The faults may have blocked most commands, so commit enough to guarantee a snapshot.
      for number in 1...8 { try cluster.commit(command(1000 + number)) }
    }
  }

  /// Returns true or false with equal probability, from the simulation's seeded generator.
  private func flipCoin(in cluster: inout CheckedCluster<Submitted<Durable<CompactingServer>>>) -> Bool {
    cluster.simulation.world.random.chance(0.5)
  }

  @Test("Restarted servers catch up from snapshots", .graded("§7"), arguments: [3, 5])
  func comingAndGoing(servers: Int) {
    durableLab.examine(
      servers: servers, seeds: 6, settings: frequentSnapshots, covering: .crash, .restart, .installedSnapshot
    ) { cluster in
      var number = 0
      for round in 1...8 {
        let victim = ServerID(1 + round % servers)
        try cluster.crash(victim)
        for _ in 1...8 {
          number += 1
          try cluster.commit(command(number))
        }
        try cluster.start(victim)
        try cluster.run(for: .milliseconds(Int64(round % 3) * 60))
      }
      try cluster.healAndExpectConvergence()
      try cluster.expectCompaction(by: cluster.servers)
    }
  }
}
