import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

/// Tests replication over many seconds of simulated time, under random faults.
///
/// LogReplicationLab.swift explains the test harness and the categories of failures.
@Suite("Long runs")
struct LongRuns {
  /// Proposes a command to the leader and to a random server. Without a leader, that server receives both proposals.
  private func proposeTwice(_ number: Int, in cluster: inout Cluster) throws(Violation) {
    var random = cluster.simulation.world.random
    let randomServer = ServerID(1 + Int(random.below(UInt64(cluster.servers.count))))
    cluster.world { $0.random = random }
    for id in [cluster.leader ?? randomServer, randomServer] { _ = try cluster.propose(command(number), to: id) }
  }

  @Test("Replication stays safe under a random mix of faults", .graded("§5.3, §5.4"), arguments: 1...7)
  func faults(servers: Int) {
    // A design that does not support a single voter is excused here, because another test covers that case.
    lab.allowingSingleVoterStall.examine(
      servers: servers, seeds: 15, covering: .election, .electedLeader, .crash, .restart, .pause
    ) { cluster in
      // The seed determines which faults occur, and how often.
      let faults = cluster.simulation.world.drawFaults()
      var number = 0
      try cluster.run(for: .seconds(6), under: faults) { cluster throws(Violation) in
        number += 1
        try proposeTwice(number, in: &cluster)
      }
      try cluster.healAndExpectConvergence()
    }
  }

  @Test("Logs converge after repeated leader crashes and partitions", .graded("§5.4.2, Figure 8"), arguments: [5])
  func churn(servers: Int) {
    lab.examine(servers: servers, seeds: 15, covering: .crash, .partition) { cluster in
      // Delay a tenth of all messages.
      cluster.world { $0.network.changeAll { $0.delay = 0.1 } }
      for number in 1...40 {
        if let leader = cluster.leader {
          _ = try cluster.propose(command(number), to: leader)
          // Vary how far the command gets before its leader crashes or is partitioned.
          try cluster.run(for: .milliseconds(Int64(number % 5) * 5))
          switch number % 3 {
          case 0: try cluster.crash(leader)
          case 1: cluster.isolate(leader)
          default: break
          }
        }
        try cluster.run(for: .milliseconds(250))
        if cluster.running.count <= 3 || number % 4 == 0 { try cluster.heal() }
      }
      try cluster.healAndExpectConvergence()
    }
  }

  @Test("The same seed produces the same run", .graded("§2"), arguments: [5])
  func repeatable(servers: Int) {
    lab.examine(servers: servers, seeds: 3) { cluster in
      var copy = cluster
      for number in 1...30 {
        try proposeTwice(number, in: &cluster)
        try proposeTwice(number, in: &copy)
        try require(
          cluster.simulation.world.inFlight == copy.simulation.world.inFlight, .progress(.determinism),
          "Expected two runs with the same seed to send the same messages in the same order, but they differ.")
        try cluster.run(for: .milliseconds(50))
        try copy.run(for: .milliseconds(50))
      }
      for id in cluster.servers {
        try require(
          cluster.simulation.server(id) == copy.simulation.server(id), .progress(.determinism),
          "Expected two runs with the same seed to leave \(id) in the same state, but the states differ.")
      }
    }
  }
}
