import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

/// Tests elections with one-way partitions, paused servers and lossy links.
///
/// LeaderElectionLab.swift explains the test harness and the categories of failures.
@Suite("Unreliable networks")
struct BadNetworks {
  @Test("A leader whose outgoing messages are dropped is replaced", .graded("§5.1"), arguments: [3, 5])
  func sendsNothing(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .partition) { cluster in
      let oldLeader = try cluster.awaitLeader()
      // `world` is the simulated environment. `cut` drops messages in one direction only.
      cluster.world { $0.cut(from: [oldLeader], to: $0.servers) }
      try cluster.run(for: .seconds(1))
      let newLeader = try cluster.awaitLeader()
      try require(
        newLeader != oldLeader, .progress(.liveness),
        """
        Expected a new leader after all messages from \(oldLeader) were dropped, but the servers still follow \
        \(oldLeader).
        """
      )
    }
  }

  @Test("A leader that can send but not receive is not challenged while it leads", .graded("§5.2"))
  func receivesNothing() {
    lab.examine(servers: 3, seeds: 5, covering: .partition) { cluster in
      let leader = try cluster.awaitLeader()
      cluster.world { $0.cut(from: $0.servers, to: [leader]) }
      let term = cluster.term(leader)
      try cluster.run(for: .seconds(5))

      // A leader with CheckQuorum (lesson 7) steps down instead, and the others elect a new one. So only the
      // reference solution must pass this first check.
      try cluster.conventions.requireIfStrict(
        cluster.leads(leader) && cluster.term(leader) == term, .stability,
        "Expected \(leader) to remain the leader of term \(term), but \(cluster.summary(of: [leader])).")
      try require(
        !cluster.leads(leader) || cluster.agree(cluster.servers), .progress(.stability),
        "Expected all servers to follow \(leader) while it leads, but \(cluster.summary(of: cluster.servers))."
      )

      try cluster.heal()
      try cluster.awaitLeader()
    }
  }

  @Test(
    "The cluster stabilizes once a follower that could not receive messages is reconnected",
    .graded("§5.2"), arguments: [3, 5])
  func followerReceivesNothing(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .partition) { cluster in
      let leader = try cluster.awaitLeader()
      let follower: ServerID = leader == 1 ? 2 : 1
      cluster.world { $0.cut(from: $0.servers, to: [follower]) }
      try cluster.run(for: .seconds(3))
      try cluster.heal()
      try cluster.awaitLeader()
      try cluster.expectNoElection(for: .seconds(1))
    }
  }

  @Test("A majority elects a leader when the link between two servers is down", .graded("§5.2"))
  func partial() {
    lab.examine(servers: 3, seeds: 10, covering: .partition) { cluster in
      cluster.partition([1], from: [3])
      let hasLeader = try cluster.run(
        until: { cluster in cluster.agree([1, 2]) || cluster.agree([2, 3]) }, within: .seconds(5))
      try require(
        hasLeader, .progress(.liveness),
        """
        Only the link between S1 and S3 is down. Expected S2 and either S1 or S3 to agree on a leader within 5 \
        seconds, but they did not.
        """)
      try cluster.heal()
      try cluster.awaitLeader()
    }
  }

  @Test("A paused leader is replaced, and steps down when it resumes", .graded("§5.1"))
  func pause() {
    lab.examine(servers: 3, seeds: 10, covering: .pause) { cluster in
      for _ in 1...3 {
        let leader = try cluster.awaitLeader()
        cluster.world { $0.pause(leader, for: .seconds(4)) }
        let others = cluster.servers.subtracting([leader])
        try cluster.awaitLeader(of: others, within: .seconds(3))
        try cluster.run(for: .seconds(4))
        try cluster.awaitLeader()
      }
    }
  }

  @Test("A leader is elected despite dropped, delayed and duplicated messages", .graded("§5.2"), arguments: [3, 5])
  func lossy(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .lostMessage, .duplicateMessage, .reorderedMessage) { cluster in
      cluster.world { world in
        world.network.changeAll { link in
          // These are probabilities per message.
          link.loss = 0.33
          link.duplication = 0.3
          link.delay = 0.2
        }
      }

      let hasLeader = try cluster.run(until: { $0.leader != nil }, within: .seconds(10))
      try require(
        hasLeader, .progress(.liveness),
        "Expected a leader within 10 seconds with a third of all messages dropped, but none was elected.")

      try cluster.run(for: .seconds(3))
      try cluster.heal()
      try cluster.run(for: .seconds(1))
      try cluster.awaitLeader()
    }
  }
}
