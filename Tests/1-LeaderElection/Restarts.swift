import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

@Suite("Restarts")
struct Restarts {
  @Test("A restarted server does not vote twice in the same term", .graded("§5.2"))
  func voter() {
    lab.examine(servers: 5, covering: .crash, .restart) { cluster in
      try cluster.campaign(1)
      try cluster.campaign(5)
      try cluster.deliver(.requestVote, from: 1, to: 3)
      try cluster.restart(3)
      let step = try cluster.deliver(.requestVote, from: 5, to: 3)
      try cluster.expectVote(
        false, in: step, by: .oneVote,
        """
        S3 voted for S1 in term 1 and then restarted. Expected it to refuse S5 in the same term, but it \
        \(step.verdict).
        """)
    }
  }

  @Test("A candidate's vote for itself survives a restart", .graded("§5.2"))
  func candidate() {
    lab.examine(servers: 3, covering: .crash) { cluster in
      try cluster.campaign(1)
      try cluster.campaign(2)
      try cluster.restart(1)
      let step = try cluster.deliver(.requestVote, from: 2, to: 1)
      try cluster.expectVote(
        false, in: step, by: .oneVote,
        """
        S1 voted for itself in term 1 and then restarted. Expected it to refuse S2 in the same term, but it \
        \(step.verdict).
        """)
      try require(
        cluster.term(1) >= 1, .safety(.monotonicTerms),
        "Expected S1 to still be in term 1 after its restart, but it is in term \(cluster.term(1)).")
    }
  }

  @Test("A leader restarts as a follower in the same term", .graded("§5.2"))
  func leader() {
    lab.examine(servers: 3, seeds: 5, covering: .crash) { cluster in
      let leader = try cluster.awaitLeader()
      let term = cluster.term(leader)
      try cluster.restart(leader)
      try require(
        !cluster.leads(leader), .safety(.roles),
        "Expected \(leader) to restart as a follower, but it is the leader without a new election.")
      try require(
        cluster.term(leader) >= term, .safety(.monotonicTerms),
        "Expected \(leader) to restart in term \(term), but it is in term \(cluster.term(leader)).")
      try cluster.awaitLeader()
    }
  }

  @Test(
    "After all servers crash, the next leader has a higher term", .graded("§5.2"), arguments: [1, 3, 5])
  func all(servers: Int) {
    lab.alwaysRunning(seeds: 3).examine(servers: servers, seeds: 5, covering: .crash, .restart) { cluster in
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

  @Test("A crash between any two effects is safe", .graded("§5.2"), arguments: [3])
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
