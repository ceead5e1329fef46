import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

/// Tests that a server's term and vote survive a crash. The `scenarios` that later labs run too are in Tests/LabSuite.
///
/// LeaderElectionLab.swift explains the test harness and the categories of failures.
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
    // A design that does not support a single voter is excused here, because another test covers that case. Seed 3 runs
    // whatever the seed base is.
    lab.allowingSingleVoterStall.alwaysRunning(seeds: 3).examine(servers: servers, seeds: 5, covering: .crash, .restart)
    {
      cluster in
      for _ in 1...3 {
        let oldLeader = try cluster.awaitLeader()
        let oldTerm = cluster.term(oldLeader)

        for id in cluster.servers { try cluster.crash(id) }
        try cluster.startAll()

        let newLeader = try cluster.awaitLeader()
        let newTerm = cluster.term(newLeader)
        try require(
          newTerm > oldTerm, .safety(.electionSafety),
          """
          Expected the leader elected after all servers crashed to have a term above \(oldTerm), but its term is \
          \(newTerm).
          """)
      }
    }
  }

  @Test("A leader is elected after crashes in the middle of an event", .graded("§5.2"), arguments: [3])
  func anyEffect(servers: Int) {
    lab.examine(servers: servers, seeds: 20, covering: .crash) { cluster in
      let randomOffset = Int(cluster.simulation.world.random.below(UInt64(servers)))
      let victim = ServerID(randomOffset + 1)
      for effectCount in 0..<12 {
        // The server performs this many more effects, such as sending a message, and then crashes.
        cluster.world { $0.crash(victim, afterEffects: effectCount) }
        try cluster.run(for: .milliseconds(400))
        try cluster.start(victim)
      }
      try cluster.awaitLeader()
    }
  }
}
