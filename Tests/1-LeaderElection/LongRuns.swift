import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

/// Tests elections over many seconds of simulated time, with and without random faults.
///
/// LeaderElectionLab.swift explains the test harness and the categories of failures.
@Suite("Long runs")
struct LongRuns {
  @Test("A healthy cluster keeps its leader for 30 seconds", .graded("§5.2"), arguments: [3, 5])
  func healthy(servers: Int) {
    lab.examine(servers: servers, covering: .electedLeader) { cluster in
      try cluster.awaitLeader()
      try cluster.expectNoElection(for: .seconds(30))
    }
  }

  @Test("Elections stay safe under a random mix of faults", .graded("§5.2, §5.6"), arguments: [2, 3, 4, 5, 7])
  func faults(servers: Int) {
    lab.examine(
      servers: servers, seeds: 12,
      covering: .election, .electedLeader, .lostMessage, .duplicateMessage, .reorderedMessage, .crash, .restart, .pause,
      .partition
    ) { cluster in
      // The seed determines which faults occur, and how often.
      let faults = cluster.simulation.world.drawFaults()
      try cluster.run(for: .seconds(8), under: faults)

      try cluster.heal()
      // Within one second, all delayed messages arrive and all paused servers resume.
      try cluster.run(for: .seconds(1))
      try cluster.awaitLeader()
      try cluster.expectNoElection(for: .seconds(1))
    }
  }

  @Test("The same seed produces the same run", .graded("§2"), arguments: [5])
  func repeatable(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .election) { cluster in
      var copy = cluster
      let faults = cluster.simulation.world.drawFaults()
      // Keep the copy's random number generator in the same state as the original's.
      _ = copy.simulation.world.drawFaults()
      try cluster.run(for: .seconds(5), under: faults)
      try copy.run(for: .seconds(5), under: faults)

      for id in cluster.servers {
        try require(
          cluster.simulation.server(id) == copy.simulation.server(id), .progress(.determinism),
          """
          Expected two runs with the same seed to leave \(id) in the same state, but the states differ. In the first \
          run, \(cluster.summary(of: [id])). In the second, \(copy.summary(of: [id])).
          """)
      }
    }
  }
}
