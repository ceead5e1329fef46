import Checkers
import LabSuite
import LogReplication
import Persistence
import Simulator
import Testing
import Vocabulary

@Suite("Long runs")
struct LongRuns {
  /// Gives each disk a random set of faults.
  private func setDisks(_ cluster: inout Cluster) {
    for id in cluster.servers {
      let (tears, forgets, isSlow) = (draw(&cluster), draw(&cluster), draw(&cluster))
      cluster.setDisk(of: id) { faults in
        faults.tearsWrites = tears
        faults.forgetsAnyWrite = forgets
        if isSlow { faults.syncTime = .zero ... .milliseconds(20) }
      }
    }
  }

  private func draw(_ cluster: inout Cluster) -> Bool { cluster.simulation.world.random.chance(0.5) }

  @Test(
    "The cluster survives random faults on disks that lose unsynced writes", .graded("Figure 2"),
    arguments: 1...7)
  func faults(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .election, .electedLeader, .crash, .restart) { cluster in
      setDisks(&cluster)
      let faults = cluster.simulation.world.drawFaults()
      var number = 0
      try cluster.run(for: .seconds(5), under: faults) { cluster throws(Violation) in
        number += 1
        for id in [cluster.leader ?? 1, ServerID(1 + number % servers)] { try cluster.propose(command(number), to: id) }
        let victim = ServerID(1 + number / 2 % servers)
        if number % 4 == 0 { cluster.world { $0.crash(victim, afterEffects: number % 7) } }
      }
      try cluster.recover()
    }
  }

  @Test(
    "The cluster survives a series of leaders that crash before replicating their entries", .graded("§5.4.2, Figure 8"),
    arguments: [5])
  func figure8(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .crash, .restart) { cluster in
      cluster.world { world in
        world.network.changeAll { link in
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
        if cluster.running.count <= 3 {
          for id in cluster.servers.subtracting(cluster.running).prefix(1) { try cluster.start(id) }
        }
      }
      try cluster.recover()
    }
  }
}
