import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

@Suite("Restarts")
struct Restarts {
  @Test("A restarted server does not vote twice in the same term", .graded("§5.2"))
  func voter() { scenarios.restartedVoter() }

  @Test("A candidate's vote for itself survives a restart", .graded("§5.2"))
  func candidate() { scenarios.restartedCandidate() }

  @Test("A leader restarts as a follower in the same term", .graded("§5.2"))
  func leader() { scenarios.restartedLeader() }

  @Test(
    "After all servers crash, the next leader has a higher term", .graded("§5.2"), arguments: [1, 3, 5])
  func all(servers: Int) {
    lab.excusingSoleVoter.alwaysRunning(seeds: 3).examine(servers: servers, seeds: 5, covering: .crash, .restart) {
      cluster in
      for _ in 1...3 {
        let leader = try cluster.awaitLeader()
        let term = cluster.term(leader)
        for id in cluster.servers { try cluster.crash(id) }
        try cluster.startAll()
        let successor = try cluster.awaitLeader()
        let next = cluster.term(successor)
        try require(
          next > term, .safety(.electionSafety),
          """
          Expected the leader elected after all servers crashed to have a term above \(term), but its term is \(next).
          """)
      }
    }
  }

  @Test("A leader is elected after crashes in the middle of an event", .graded("§5.2"), arguments: [3])
  func anyEffect(servers: Int) {
    lab.examine(servers: servers, seeds: 20, covering: .crash) { cluster in
      let victim = ServerID(Int(cluster.simulation.world.random.below(UInt64(servers))) + 1)
      for effects in 0..<12 {
        cluster.world { $0.crash(victim, afterEffects: effects) }
        try cluster.run(for: .milliseconds(400))
        try cluster.start(victim)
      }
      try cluster.awaitLeader()
    }
  }
}
